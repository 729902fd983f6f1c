<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.parley</groupId>
  <artifactId>parley</artifactId>
  <version>1.0.0-rc.5</version>
  <packaging>jar</packaging>
  <name>Parley</name>
  <description>A peer-to-peer messenger node for the JVM</description>
  <licenses>
    <license><name>Apache-2.0</name><url>https://www.apache.org/licenses/LICENSE-2.0.txt</url></license>
  </licenses>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2027-01-09T00:00:00Z</project.build.outputTimestamp>

    <!--
      Most tests are over before the C2 compiler pays off. Without it, the code cache is too small by default.
      Some tests measure the heap, so a full collection must leave no dead objects in it.
      Huge pages save CPU time; only Java on Linux knows that option, and warns where the system has none.
    -->
    <argLine>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -Xms1500m -Xmx1500m -Xmn600m -XX:+UseSerialGC -XX:MarkSweepDeadRatio=0 -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Xlog:pagesize=off --enable-native-access=ALL-UNNAMED ${test.locale} ${test.jvm}</argLine>
    <!-- Defaults that expose code which depends on them: Turkish with its dotless i, Arabic digits, and no UTF-8. -->
    <test.locale>-Duser.language=tr -Duser.country=TR -Duser.extensions=u-nu-arab -Dfile.encoding=ISO-8859-9</test.locale>
    <!-- Far from UTC, by no whole number of hours. Processes that tests start inherit it. -->
    <test.timezone>Pacific/Chatham</test.timezone>
    <!-- More options for the JVM of the tests, such as -Xint. -->
    <test.jvm></test.jvm>
    <!-- The JUnit tags of the tests that run. docs/internals/testing.md explains them. -->
    <groups>none() | smoke</groups>
    <excludedGroups>release,fuzz</excludedGroups>
    <skipTests>false</skipTests>
    <skipSurefire>${skipTests}</skipSurefire>
    <skipITs>${skipTests}</skipITs>
    <parley.web.skip>false</parley.web.skip>
    <skipWebTests>${skipTests}</skipWebTests>
    <!-- The minutes without progress after which tests are stopped, in Java and in Node.js. -->
    <parley.timeout>5</parley.timeout>

    <vertx.version>5.2.3</vertx.version>
    <!-- Its libraries for Linux, macOS and Windows must all resolve in this version. -->
    <secp256k1.version>0.22.0</secp256k1.version>
    <infinispan.version>15.2.6.Final</infinispan.version>
    <jline.version>4.7.1</jline.version>
    <commonmark.version>0.33.0</commonmark.version>
    <google-java-format.version>2.0.0</google-java-format.version>
    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>

    <!-- What `mvn exec:exec` runs: a class of the tests below dev.parley, such as a benchmark, and its arguments. -->
    <program>system.benchmarks.WriterBenchmark</program>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-bom</artifactId><version>1.18.1</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>6.1.3</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>2.0.20</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>1.87</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>1.87</version></dependency>
      <!-- Netty and Jackson in the versions that Vert.x brings, so that a program without a BOM gets no mix. -->
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-dependencies</artifactId><version>${vertx.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-stack-depchain</artifactId><version>${vertx.version}</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- Every program that depends on Parley inherits these: all that a node and a client need. -->
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-cbor</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-toml</artifactId></dependency>
    <dependency>
      <groupId>org.web3j</groupId><artifactId>crypto</artifactId><version>6.1.0</version>
      <!-- Only the words of a key and what is derived from them are used: no transactions, no blobs, no contracts. -->
      <exclusions>
        <exclusion><groupId>io.consensys.protocols</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>io.consensys.tuweni</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.web3j</groupId><artifactId>abi</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.web3j</groupId><artifactId>core</artifactId><version>6.1.0</version>
      <!-- Only the format of key files is used, which needs none of the Ethereum client's libraries. -->
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId></dependency>
    <dependency><groupId>fr.acinq.secp256k1</groupId><artifactId>secp256k1-kmp-jvm</artifactId><version>${secp256k1.version}</version></dependency>
    <dependency><groupId>fr.acinq.secp256k1</groupId><artifactId>secp256k1-kmp-jni-jvm-linux</artifactId><version>${secp256k1.version}</version></dependency>
    <dependency><groupId>fr.acinq.secp256k1</groupId><artifactId>secp256k1-kmp-jni-jvm-darwin</artifactId><version>${secp256k1.version}</version></dependency>
    <dependency><groupId>fr.acinq.secp256k1</groupId><artifactId>secp256k1-kmp-jni-jvm-mingw</artifactId><version>${secp256k1.version}</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>1.0.1</version></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark</artifactId><version>${commonmark.version}</version></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-gfm-tables</artifactId><version>${commonmark.version}</version></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-heading-anchor</artifactId><version>${commonmark.version}</version></dependency>
    <dependency><groupId>org.xerial</groupId><artifactId>sqlite-jdbc</artifactId><version>3.55.0.0</version></dependency>
    <!-- A program that runs no node may exclude this one. -->
    <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>11.14.0</version></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-web</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>2.2.2</version></dependency>
    <dependency>
      <groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId><version>3.3.1</version>
      <!-- Not needed at run time, and its version would depend on whether a program imports the BOM of Vert.x. -->
      <exclusions><exclusion><groupId>com.google.errorprone</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.shredzone.acme4j</groupId><artifactId>acme4j-client</artifactId><version>5.1.0</version></dependency>
    <!-- acme4j would bring a version that does not match bcprov. -->
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>

    <!-- A program adds these if it wants the RxJava API, faster connections, or cheaper compression. -->
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-rx-java3</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.conscrypt</groupId><artifactId>conscrypt-openjdk-uber</artifactId><version>2.10.0</version><optional>true</optional></dependency>
    <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>1.6.0-1</version><optional>true</optional></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-classes-epoll</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-x86_64</classifier><optional>true</optional></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-aarch_64</classifier><optional>true</optional></dependency>

    <!-- A program adds these if it wants a cluster. The manager would bring Infinispan 14, which does not start on Java 25. -->
    <dependency>
      <groupId>io.vertx</groupId><artifactId>vertx-infinispan</artifactId><version>5.0.7</version><optional>true</optional>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.infinispan</groupId><artifactId>infinispan-core</artifactId><version>${infinispan.version}</version><optional>true</optional>
      <!-- javac would run this annotation processor for everybody who compiles against the jar. -->
      <exclusions><exclusion><groupId>org.infinispan.protostream</groupId><artifactId>protostream-processor</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.infinispan</groupId><artifactId>infinispan-multimap</artifactId><version>${infinispan.version}</version><optional>true</optional>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.infinispan</groupId><artifactId>infinispan-clustered-lock</artifactId><version>${infinispan.version}</version><optional>true</optional>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.infinispan</groupId><artifactId>infinispan-clustered-counter</artifactId><version>${infinispan.version}</version><optional>true</optional>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>

    <!-- Only the command line needs these. -->
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>4.7.7</version><optional>true</optional></dependency>
    <dependency><groupId>org.jline</groupId><artifactId>jline-reader</artifactId><version>${jline.version}</version><optional>true</optional></dependency>
    <dependency>
      <groupId>org.jline</groupId><artifactId>jline-terminal</artifactId><version>${jline.version}</version><optional>true</optional>
      <!-- It loads a C library through JNI; the terminal is set up with stty instead. -->
      <exclusions><exclusion><groupId>org.jline</groupId><artifactId>jline-native</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>1.6.10</version><optional>true</optional></dependency>

    <dependency>
      <!-- The build copies its one script, for the page /api. The rest of it would configure a Spring application. -->
      <groupId>com.scalar.maven</groupId><artifactId>scalar</artifactId><version>0.4.4</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>

    <!-- javac warns without the annotations of Infinispan's classes. -->
    <dependency><groupId>org.infinispan</groupId><artifactId>infinispan-component-annotations</artifactId><version>${infinispan.version}</version><scope>provided</scope></dependency>

    <dependency><groupId>io.vertx</groupId><artifactId>vertx-junit5</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-launcher-application</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-web-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-json-schema</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>3.27.7</version><scope>test</scope>
      <!-- 6 000 classes, which only soft assertions and assumptions use. -->
      <exclusions><exclusion><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>4.4.1</version><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>1.5.1</version><scope>test</scope></dependency>
    <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><version>0.30.0</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <!-- The library. The fat jar is parley.jar. -->
    <finalName>parley-classes</finalName>
    <resources>
      <!-- Below dev/parley, so that they don't collide with the files of a program that embeds a node. -->
      <resource>
        <directory>src/main/resources</directory><targetPath>dev/parley</targetPath>
        <excludes><exclude>META-INF/**</exclude><exclude>version.txt</exclude></excludes>
      </resource>
      <resource><directory>src/main/resources</directory><includes><include>version.txt</include></includes><targetPath>dev/parley</targetPath><filtering>true</filtering></resource>
      <resource><directory>src/main/resources</directory><includes><include>META-INF/**</include></includes></resource>
      <resource><directory>conf</directory><includes><include>node.toml</include></includes><targetPath>dev/parley/docs</targetPath></resource>
      <resource><directory>src/test/resources/vectors</directory><targetPath>dev/parley/docs/vectors</targetPath></resource>
      <resource><directory>.</directory><includes><include>LICENSE</include></includes><targetPath>META-INF</targetPath></resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <configuration>
          <rules>
            <requireMavenVersion><version>[3.10,)</version></requireMavenVersion>
            <requireJavaVersion><version>[25,)</version></requireJavaVersion>
            <requirePluginVersions/>
            <!-- They go into the jar, and Maven would skip a missing resource without a word. -->
            <requireFilesExist>
              <files>
                <file>${project.basedir}/conf/node.toml</file>
                <file>${project.basedir}/LICENSE</file>
              </files>
            </requireFilesExist>
          </rules>
        </configuration>
        <executions><execution><goals><goal>enforce</goal></goals></execution></executions>
      </plugin>
      <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
      <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <arg>-Xlint:all,-processing,-classfile,-serial,-options</arg>
            <arg>-Werror</arg>
            <!-- With invokedynamic, each start would generate classes to concatenate strings. -->
            <arg>-XDstringConcat=inline</arg>
          </compilerArgs>
          <proc>none</proc>
        </configuration>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <excludes>
                <exclude>dev/parley/cli/Launcher.java</exclude>
              </excludes>
            </configuration>
          </execution>
          <execution>
            <!-- It tells an older Java that it is too old, so an older Java must be able to read it. -->
            <id>launcher</id>
            <phase>compile</phase>
            <goals>
              <goal>compile</goal>
            </goals>
            <configuration>
              <release>8</release>
              <includes>
                <include>dev/parley/cli/Launcher.java</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Forbids the methods of the JDK that use the default locale, charset or time zone. An embedded node has its host's. -->
        <groupId>de.thetaphi</groupId>
        <artifactId>forbiddenapis</artifactId>
        <version>3.11</version>
        <configuration>
          <bundledSignatures><bundledSignature>jdk-unsafe</bundledSignature></bundledSignatures>
        </configuration>
        <executions><execution><phase>prepare-package</phase><goals><goal>check</goal><goal>testCheck</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <!-- `mvn spotless:apply` formats the code, and .ci/check checks it. -->
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
        <configuration>
          <java>
            <googleJavaFormat><version>${google-java-format.version}</version></googleJavaFormat>
          </java>
        </configuration>
      </plugin>
      <plugin>
        <!-- Writes META-INF/THIRD-PARTY.txt: everything that the jar contains of others, with its licence. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
        <version>2.11.1</version>
        <configuration>
          <excludedScopes>test</excludedScopes>
          <outputDirectory>${project.build.outputDirectory}/META-INF</outputDirectory>
          <failOnMissing>true</failOnMissing>
        </configuration>
        <executions><execution><phase>prepare-package</phase><goals><goal>add-third-party</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <!-- `mvn cyclonedx:makeBom` lists the Java libraries for the SBOM of a release. -->
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <version>2.9.3</version>
        <configuration>
          <projectType>application</projectType>
          <outputFormat>json</outputFormat>
          <!-- It would be the same for the different SBOMs of two CPUs. -->
          <includeBomSerialNumber>false</includeBomSerialNumber>
        </configuration>
      </plugin>
      <plugin>
        <!-- .ci/coverage runs it. -->
        <groupId>org.jacoco</groupId>
        <artifactId>jacoco-maven-plugin</artifactId>
        <version>0.8.16</version>
        <configuration>
          <includes><include>dev/parley/**</include></includes>
          <destFile>${project.build.directory}/coverage/java.exec</destFile>
          <dataFile>${project.build.directory}/coverage/java.exec</dataFile>
          <outputDirectory>${project.build.directory}/coverage/java</outputDirectory>
        </configuration>
      </plugin>
      <plugin>
        <!-- `mvn versions:display-dependency-updates versions:display-plugin-updates` lists newer releases. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>versions-maven-plugin</artifactId>
        <version>2.26.1</version>
        <configuration>
          <processDependencyManagementTransitive>false</processDependencyManagementTransitive>
          <ruleSet>
            <ignoreVersions>
              <ignoreVersion><type>regex</type><version>(?i).*[.-](alpha|beta|m|cr|rc|preview|snapshot|dev)[0-9.-]*</version></ignoreVersion>
            </ignoreVersions>
          </ruleSet>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <runOrder>alphabetical</runOrder>
          <skipTests>${skipSurefire}</skipTests>
          <trimStackTrace>false</trimStackTrace>
          <redirectTestOutputToFile>true</redirectTestOutputToFile>
          <environmentVariables><TZ>${test.timezone}</TZ></environmentVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
        <executions>
          <execution>
            <id>default-jar</id>
            <configuration>
              <archive><manifestEntries><Automatic-Module-Name>dev.parley</Automatic-Module-Name></manifestEntries></archive>
            </configuration>
          </execution>
          <execution>
            <id>libp2p</id>
            <goals><goal>jar</goal></goals>
            <configuration>
              <classifier>libp2p</classifier>
              <includes><include>dev/parley/base/**</include><include>dev/parley/libp2p/**</include><include>META-INF/LICENSE</include></includes>
            </configuration>
          </execution>
          <!-- These two come after the phase package: `mvn install` makes them, and `mvn package` stays quick. -->
          <execution>
            <id>sources</id>
            <phase>verify</phase>
            <goals><goal>jar</goal></goals>
            <configuration>
              <classifier>sources</classifier>
              <classesDirectory>${project.build.sourceDirectory}</classesDirectory>
            </configuration>
          </execution>
          <execution>
            <id>javadoc</id>
            <phase>verify</phase>
            <goals><goal>jar</goal></goals>
            <configuration>
              <classifier>javadoc</classifier>
              <classesDirectory>${project.build.directory}/apidocs</classesDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <id>fat-jar</id>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <outputFile>${project.build.directory}/parley.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/services/ch.qos.logback.classic.spi.Configurator</resource>
                  <file>src/main/shade/ch.qos.logback.classic.spi.Configurator</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer"/>
                <!-- Several libraries have a file of each of these names, and the jar keeps the content of all. -->
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer"><resource>META-INF/LICENSE</resource></transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer"><resource>META-INF/LICENSE.md</resource></transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer"><resource>META-INF/LICENSE.txt</resource></transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer"><resource>META-INF/FastDoubleParser-LICENSE</resource></transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer"><resource>META-INF/FastDoubleParser-ThirdParty-LICENSE</resource></transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer"><resource>META-INF/Schubfach-LICENSE</resource></transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer"><resource>META-INF/io.netty.versions.properties</resource></transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <manifestEntries>
                    <Automatic-Module-Name>dev.parley</Automatic-Module-Name>
                    <Main-Class>dev.parley.cli.Launcher</Main-Class>
                    <Implementation-Version>${project.version}</Implementation-Version>
                    <Multi-Release>true</Multi-Release>
                    <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                  </manifestEntries>
                </transformer>
              </transformers>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/*.SF</exclude>
                    <exclude>META-INF/*.DSA</exclude>
                    <exclude>META-INF/*.RSA</exclude>
                    <exclude>module-info.class</exclude>
                    <exclude>META-INF/versions/*/module-info.class</exclude>
                    <exclude>META-INF/maven/**</exclude>
                    <exclude>META-INF/**/MANIFEST.MF</exclude>
                    <!-- Infinispan's list of its dependencies, which THIRD-PARTY.txt covers. -->
                    <exclude>META-INF/licenses.xml</exclude>
                    <!-- Java would create Bouncy Castle's providers, which takes long, only to compare their names. -->
                    <exclude>META-INF/services/java.security.Provider</exclude>
                  </excludes>
                </filter>
                <filter>
                  <!-- Only Ethereum's blob transactions need this file. -->
                  <artifact>org.web3j:crypto</artifact>
                  <excludes><exclude>trusted_setup.txt</exclude></excludes>
                </filter>
                <filter>
                  <!-- Vert.x would load the cluster manager at every start, also without a cluster. -->
                  <artifact>io.vertx:vertx-infinispan</artifact>
                  <excludes><exclude>META-INF/services/**</exclude></excludes>
                </filter>
                <filter>
                  <!-- infinispan-commons has the same classes. -->
                  <artifact>org.infinispan:infinispan-commons-spi</artifact>
                  <excludes>
                    <exclude>org/infinispan/commons/spi/OffHeapMemory.class</exclude>
                    <exclude>org/infinispan/commons/spi/ThreadCreator.class</exclude>
                  </excludes>
                </filter>
                <filter>
                  <!-- Without its sample configurations, whose names could hide the files of a program. -->
                  <artifact>org.jgroups:jgroups</artifact>
                  <includes><include>org/**</include><include>jg-*</include><include>JGROUPS_VERSION.properties</include></includes>
                </filter>
                <filter>
                  <artifact>org.rocksdb:rocksdbjni</artifact>
                  <excludes>
                    <exclude>librocksdbjni-linux32*</exclude>
                    <exclude>librocksdbjni-linux-ppc64le*</exclude>
                    <exclude>librocksdbjni-linux-s390x*</exclude>
                    <exclude>librocksdbjni-linux-riscv64*</exclude>
                  </excludes>
                </filter>
                <filter>
                  <!-- For the common systems, and without the variant for the foreign function API, which takes 0.3 s to link. -->
                  <artifact>com.github.luben:zstd-jni</artifact>
                  <includes>
                    <include>com/**</include>
                    <include>darwin/**</include>
                    <include>linux/aarch64/**</include>
                    <include>linux/amd64/**</include>
                    <include>win/amd64/**</include>
                  </includes>
                </filter>
                <filter>
                  <artifact>org.xerial:sqlite-jdbc</artifact>
                  <excludes>
                    <exclude>org/sqlite/native/*/x86/**</exclude>
                    <exclude>org/sqlite/native/*/ppc64/**</exclude>
                    <exclude>org/sqlite/native/*/riscv64/**</exclude>
                  </excludes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <id>scalar</id>
            <phase>process-resources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <unzip src="${com.scalar.maven:scalar:jar}" dest="${project.build.outputDirectory}/dev/parley/web">
                  <patternset includes="**/scalar.js"/>
                  <flattenmapper/>
                </unzip>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>client</id>
            <phase>process-resources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <skip>${parley.web.skip}</skip>
              <target>
                <exec executable="node" dir="src/main/web" resultproperty="built" failifexecutionfails="false">
                  <arg value="build.mjs"/>
                  <arg file="${project.build.outputDirectory}/dev/parley/web/client"/>
                </exec>
                <fail unless="built">The web client needs Node.js (26 or newer) and npm. Install them, or build without the client: -Dparley.web=skip</fail>
                <fail message="The web client could not be built; see above.">
                  <condition><not><equals arg1="${built}" arg2="0"/></not></condition>
                </fail>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>launcher</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <concat destfile="${project.build.directory}/parley" binary="true">
                  <fileset file="src/main/sh/parley"/>
                  <fileset file="${project.build.directory}/parley.jar"/>
                </concat>
                <chmod file="${project.build.directory}/parley" perm="755"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- Ant can select the files by their mark, so no second list of the stable types is needed. -->
            <id>javadoc</id>
            <phase>post-integration-test</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <delete dir="${project.build.directory}/apidocs"/>
                <javadoc destdir="${project.build.directory}/apidocs" classpathref="maven.compile.classpath" access="public"
                         windowtitle="Parley ${project.version}" doctitle="The stable API of Parley ${project.version}"
                         encoding="UTF-8" locale="en" useexternalfile="true" failonerror="true">
                  <fileset dir="${project.build.sourceDirectory}"><containsregexp expression="^(@Stable$|@Preview$|public @interface)"/></fileset>
                  <arg line="-quiet -notimestamp -Xdoclint:all,-missing -Werror"/>
                </javadoc>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <classesDirectory>${project.build.outputDirectory}</classesDirectory>
          <trimStackTrace>false</trimStackTrace>
          <redirectTestOutputToFile>true</redirectTestOutputToFile>
          <environmentVariables><TZ>${test.timezone}</TZ></environmentVariables>
          <systemPropertyVariables>
            <parley.jar>${project.build.directory}/parley.jar</parley.jar>
          </systemPropertyVariables>
        </configuration>
        <executions><execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.1</version>
        <configuration>
          <executable>${java.home}/bin/java</executable>
          <classpathScope>test</classpathScope>
          <commandlineArgs>--enable-native-access=ALL-UNNAMED -classpath %classpath dev.parley.${program}</commandlineArgs>
        </configuration>
        <executions>
          <execution>
            <!-- `mvn exec:exec@class-archive` speeds up long test runs, which start the jar hundreds of times. -->
            <id>class-archive</id>
            <goals><goal>exec</goal></goals>
            <configuration>
              <commandlineArgs>-XX:TieredStopAtLevel=1 -classpath %classpath dev.parley.system.fixtures.ClassArchive</commandlineArgs>
              <outputFile>${project.build.directory}/class-archive.log</outputFile>
            </configuration>
          </execution>
          <execution>
            <id>web-tests</id>
            <phase>integration-test</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <skip>${skipWebTests}</skip>
              <executable>node</executable>
              <commandlineArgs>src/test/web/run.mjs --timeout=${parley.timeout}</commandlineArgs>
              <environmentVariables><JAVA_HOME>${java.home}</JAVA_HOME></environmentVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
      <plugin><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
      <plugin><artifactId>maven-site-plugin</artifactId><version>3.22.0</version></plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!--
        -Dtest=… compiles only changed classes and those that depend on them, with the incremental compiler of Eclipse.
        It writes to a directory of its own, so the jar always comes from javac. The web tests use it too.
      -->
      <id>incremental</id>
      <activation><property><name>test</name></property></activation>
      <properties>
        <groups>any() | none()</groups>
        <enforcer.skip>true</enforcer.skip>
      </properties>
      <build>
        <directory>target/incremental</directory>
        <plugins>
          <plugin>
            <groupId>io.takari.maven.plugins</groupId>
            <artifactId>takari-lifecycle-plugin</artifactId>
            <version>2.4.0</version>
            <configuration>
              <compilerId>jdt</compilerId>
              <source>25</source>
              <target>25</target>
              <parameters>true</parameters>
              <proc>none</proc>
            </configuration>
            <executions>
              <execution>
                <id>classes</id>
                <phase>compile</phase>
                <goals><goal>compile</goal></goals>
                <configuration><excludes><exclude>dev/parley/cli/Launcher.java</exclude></excludes></configuration>
              </execution>
              <execution><id>tests</id><phase>test-compile</phase><goals><goal>testCompile</goal></goals></execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution><id>default-compile</id><phase>none</phase></execution>
              <execution><id>default-testCompile</id><phase>none</phase></execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>class-path</id>
                <phase>process-test-classes</phase>
                <goals><goal>run</goal></goals>
                <configuration>
                  <target><echo file="${project.build.directory}/class-path.txt" message="${toString:maven.test.classpath}"/></target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- -Dparley.web=skip leaves out the web client, for machines without Node.js. -->
      <id>without-web</id>
      <activation><property><name>parley.web</name><value>skip</value></property></activation>
      <properties><parley.web.skip>true</parley.web.skip><skipWebTests>true</skipWebTests></properties>
    </profile>
    <profile>
      <id>without-tests</id>
      <activation><property><name>maven.test.skip</name><value>true</value></property></activation>
      <properties><skipTests>true</skipTests></properties>
    </profile>
    <profile>
      <!-- -Dit.test=… runs only the named tests of the jar. -->
      <id>one-it</id>
      <activation><property><name>it.test</name></property></activation>
      <properties>
        <groups>any() | none()</groups>
        <skipSurefire>true</skipSurefire>
        <skipWebTests>true</skipWebTests>
      </properties>
    </profile>
    <profile>
      <!--
        .ci/run lets Failsafe run the unit tests too. So all tests share one warm JVM, and a failed unit test does not
        end the build before the others have run.
      -->
      <id>one-jvm</id>
      <properties><skipSurefire>true</skipSurefire></properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <includes><include>**/*Test.java</include><include>**/*IT.java</include></includes>
              <systemPropertyVariables><parley.gate>true</parley.gate></systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- `mvn -Perrorprone compile` looks for likely bugs in the main code, and fails on each. -->
      <id>errorprone</id>
      <properties>
        <parley.web.skip>true</parley.web.skip>
        <!-- Checks of style, and of the choice of types. -->
        <errorprone.style>-Xep:OperatorPrecedence:OFF -Xep:MissingSummary:OFF -Xep:ClassCanBeStatic:OFF -Xep:VoidUsed:OFF -Xep:UnnecessaryLambda:OFF -Xep:UnnecessaryStringBuilder:OFF -Xep:StatementSwitchToExpressionSwitch:WARN -Xep:IfChainToSwitch:WARN -Xep:RefactorSwitch:WARN</errorprone.style>
        <errorprone.types>-Xep:EnumOrdinal:OFF -Xep:ArrayRecordComponent:OFF -Xep:ImmutableEnumChecker:OFF -Xep:NonApiType:OFF -Xep:JavaUtilDate:OFF -Xep:JavaLangClash:OFF -Xep:StringSplitter:OFF -Xep:MixedMutabilityReturnType:OFF</errorprone.types>
        <!--
          What the code does on purpose: it does not wait for Netty's futures, compares snapshots and peers by identity,
          reads the arrays of its own buffers, and chooses the console that is null without a terminal.
        -->
        <errorprone.intended>-Xep:FutureReturnValueIgnored:OFF -Xep:ReferenceEquality:OFF -Xep:ByteBufferBackingArray:OFF -Xep:SystemConsoleNull:OFF</errorprone.intended>
        <!-- NullAway checks every @NullMarked package. A verticle's start() initializes fields, as a constructor does. -->
        <errorprone.nullness>-Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:KnownInitializers=io.vertx.core.VerticleBase.start -XepOpt:NullAway:ExcludedFieldAnnotations=dev.parley.base.LateInit -XepOpt:NullAway:CustomContractAnnotations=dev.parley.base.Contract</errorprone.nullness>
      </properties>
      <build>
        <directory>target/errorprone</directory>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <fork>true</fork>
                  <annotationProcessorPaths>
                    <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                    <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
                  </annotationProcessorPaths>
                  <compilerArgs combine.children="append">
                    <arg>-Xplugin:ErrorProne ${errorprone.style} ${errorprone.types} ${errorprone.intended} ${errorprone.nullness}</arg>
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <arg>-J-XX:TieredStopAtLevel=1</arg>
                    <arg>-J-XX:+UseSerialGC</arg>
                    <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                    <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                    <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
                    <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                    <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                    <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                    <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                    <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                    <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                    <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
