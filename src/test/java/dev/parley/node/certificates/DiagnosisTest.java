package dev.parley.node.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Warning;
import dev.parley.node.http.tls.HttpsOptions;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiagnosisTest {

  @ParameterizedTest(name = "{0} at {1}, seen from {2}")
  @CsvSource({
    "dns,            '',           203.0.113.1, CERTIFICATE_DNS,       cannot find",
    "caa,            '',           203.0.113.1, CERTIFICATE_DNS,       CAA records",
    "connection,     203.0.113.1,  203.0.113.1, CERTIFICATE_PORT,      no firewall",
    "tls,            203.0.113.1,  203.0.113.1, CERTIFICATE_PORT,      no other program",
    "connection,     198.51.100.7, 203.0.113.1, CERTIFICATE_DNS,       the A record",
    "unauthorized,   2001:db8::7,  2001:db8::1, CERTIFICATE_DNS,       the AAAA record",
    "connection,     198.51.100.7, 192.168.0.2, CERTIFICATE_PORT,      leads to this machine",
    "connection,     198.51.100.7, 100.64.0.2,  CERTIFICATE_PORT,      leads to this machine",
    "connection,     198.51.100.7, 2001:db8::1, CERTIFICATE_PORT,      leads to this machine",
    "serverInternal, 203.0.113.1,  203.0.113.1, CERTIFICATE_AUTHORITY, issues no certificate",
  })
  void only_what_the_facts_show_is_blamed(
      String type, String used, String own, Warning.Code code, String text) {
    List<InetAddress> addresses = List.of(NetUtil.createInetAddressFromIpAddressString(own));
    Diagnosis diagnosis = new Diagnosis(HttpsOptions.OFF.withDomain("chat.example.org"), addresses);

    CertificateFailure failure =
        diagnosis.ofChallenge(new Diagnosis.Rejection(type, "its reason", used), 443, 443);

    assertThat(failure.code()).isEqualTo(code);
    assertThat(failure).hasMessageContainingAll(text, "It says: \"its reason\"");
  }
}
