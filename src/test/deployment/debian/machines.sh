# shellcheck shell=bash
# A small internet in network namespaces, with Debian machines that boot the real systemd. Nothing in it can reach the
# network of this machine. To be sourced; `stop_world` removes it all.
#
#   server 203.0.113.10 ---- internet 203.0.113.1, 198.51.100.1 ---- 198.51.100.20 router (NAT) ---- home 192.168.1.2
#   only TCP 443 is open     DNS, Pebble and the phone

world=parley-$$
work=$(mktemp -d /var/tmp/parley-debian.XXXXXX)
started=()
places=(internet server router home)
declare -A init booted

# at PLACE COMMAND: runs a program of this machine in the network of that place.
at() {
  ip netns exec "$world-$1" env -i PATH="$PATH" HOME="$work" "${@:2}"
}

# on MACHINE COMMAND: runs a shell command as root in a booted machine.
on() {
  nsenter --all --target "${init[$1]}" env -i HOME=/root LANG=C.UTF-8 DEBIAN_FRONTEND=teletype \
    PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin sh -c "cd /root && $2"
}

# daemon NAME COMMAND: starts a program in the internet.
daemon() {
  ip netns exec "$world-internet" env -i PATH="$PATH" "${@:2}" &>"$work/$1.log" &
  started+=($!)
}

eventually() {
  local deadline=$((SECONDS + 180))
  until "$@" &>"$work/last-try.log"; do
    ((SECONDS < deadline)) || { cat "$work/last-try.log" && fail "this did not succeed in time: $*"; }
    sleep 1
  done
}

fail() {
  echo "FAILED: $1" >&2
  exit 1
}

# cable PLACE ADDRESS GATEWAY ADDRESS
cable() {
  ip -n "$world-$1" link add up0 type veth peer name "$1" netns "$world-$3"
  ip -n "$world-$1" address add "$2/24" dev up0
  ip -n "$world-$3" address add "$4/24" dev "$1"
  ip -n "$world-$1" link set up0 up
  ip -n "$world-$3" link set "$1" up
  ip -n "$world-$1" route add default via "$4"
  at "$3" sh -c 'echo 1 >/proc/sys/net/ipv4/ip_forward'
}

make_places() {
  local place
  for place in "${places[@]}"; do
    ip netns add "$world-$place"
    ip -n "$world-$place" link set lo up
  done
}

make_network() {
  make_places
  cable server 203.0.113.10 internet 203.0.113.1
  cable router 198.51.100.20 internet 198.51.100.1
  cable home 192.168.1.2 router 192.168.1.1
  at router nft 'table ip nat { chain out { type nat hook postrouting priority 100; oifname up0 masquerade; }; }'
  open_ports 443
}

# The server's firewall.
open_ports() {
  at server nft "flush ruleset; table ip wall { chain in { type filter hook input priority 0;
    iifname lo accept; ct state established,related accept; tcp dport $1 accept; reject; }; }"
}

# start_authority [NAME…]: the authority's own certificate also has these names. DNS also listens at $dns6.
start_authority() {
  local name names=IP:203.0.113.1
  for name; do names+=,DNS:$name; done
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=Pebble -days 2 \
    -addext "subjectAltName=$names" -keyout "$work/pebble.key" -out "$work/pebble.crt" 2>/dev/null
  cat >"$work/pebble.json" <<END
{"pebble": {"listenAddress": ":14000", "managementListenAddress": ":15000", "httpPort": 80, "tlsPort": 443,
  "certificate": "$work/pebble.crt", "privateKey": "$work/pebble.key"}}
END
  daemon dns pebble-challtestsrv -dns01 "203.0.113.1:53${dns6:+,[$dns6]:53}" -defaultIPv4 '' -defaultIPv6 '' \
    -http01 '' -https01 '' -tlsalpn01 ''
  daemon pebble PEBBLE_VA_NOSLEEP=1 pebble -config "$work/pebble.json" -dnsserver 203.0.113.1:53
  eventually at internet curl -f --cacert "$work/pebble.crt" -o "$work/root.crt" https://203.0.113.1:15000/roots/0
  mkdir -p "$work/.pki/nssdb"
  certutil -d "sql:$work/.pki/nssdb" -N --empty-password
  certutil -d "sql:$work/.pki/nssdb" -A -t C,, -n Pebble -i "$work/root.crt"
}

# A node sends no push to the addresses that are reserved for examples.
services_address=11.0.0.1

# Accepts every POST, as a push service or a webhook, under the names given to start_authority. services.log has each.
start_services() {
  ip -n "$world-internet" address add "$services_address" dev lo
  daemon services python3 -c '
import http.server, socket, ssl, sys
class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(201)
        self.send_header("Content-Length", "0")
        self.end_headers()
http.server.ThreadingHTTPServer.address_family = socket.AF_INET6
server = http.server.ThreadingHTTPServer(("::", 443), Handler)
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain(*sys.argv[1:])
server.socket = tls.wrap_socket(server.socket, server_side=True)
server.serve_forever()' "$work"/pebble.{crt,key}
}

add_dns_record() {
  eventually at internet curl -f -d "{\"host\": \"$1.\", \"addresses\": [\"$2\"]}" http://127.0.0.1:8055/add-a
}

remove_dns_record() {
  at internet curl -fsS -d "{\"host\": \"$1.\"}" http://127.0.0.1:8055/clear-a
}

# A minimal Debian with the packages in $tools, in the directory $base. It is downloaded once.
make_base() {
  base=${XDG_CACHE_HOME:-$HOME/.cache}/parley-debian/${SUITE:-bookworm}${tools:+,$tools}
  if [[ ! -x $base/usr/bin/sudo ]]; then
    rm -rf --one-file-system "$base" "$base.new"
    mkdir -p "$base.new"
    debootstrap --variant=minbase --include=systemd,systemd-sysv,dbus,ca-certificates,sudo,restic,cron${tools:+",$tools"} \
      "${SUITE:-bookworm}" "$base.new" >/dev/null
    mv "$base.new" "$base"
  fi
}

# A copy of it that trusts Pebble and asks it for certificates. Its disk is small enough to be filled.
make_machine() {
  local root=$work/$1
  make_base
  mkdir -p "$root"
  mount -t tmpfs -o size=3G,mode=755 "disk-$1" "$root"
  cp -a "$base/." "$root"
  rm "$root/etc/apt/sources.list"
  echo "$1" >"$root/etc/hostname"
  echo "127.0.0.1 localhost $1" >"$root/etc/hosts"
  echo "nameserver 203.0.113.1" >"$root/etc/resolv.conf"
  cp "$work"/{pebble,root}.crt "$root/usr/local/share/ca-certificates/"
  chroot "$root" update-ca-certificates &>/dev/null
  echo 'Dpkg::Use-Pty "0";' >"$root/etc/apt/apt.conf.d/no-progress"
  mkdir "$root/etc/systemd/system/parley.service.d"
  printf '[Service]\nEnvironment=PARLEY_HTTPS_ACME_URL=https://203.0.113.1:14000/dir\n' \
    >"$root/etc/systemd/system/parley.service.d/pebble.conf"
}

# The hierarchies in which systemd keeps track of its services.
cgroup_roots() {
  local root
  for root in /sys/fs/cgroup{,/systemd,/unified}; do
    [[ ! -f $root/cgroup.procs ]] || echo "$root"
  done
}

# boot MACHINE [OPTION…]: the options are those of systemd-nspawn.
boot() {
  (
    # Each machine needs a cgroup of its own. Without a running systemd, nobody else makes one.
    if [[ ! -d /run/systemd/system ]]; then
      for root in $(cgroup_roots); do
        mkdir "$root/$world-$1"
        echo "$BASHPID" >"$root/$world-$1/cgroup.procs"
      done
      keep_unit=--keep-unit
    fi
    exec unshare --mount systemd-nspawn --quiet --boot --directory "$work/$1" --machine "$world-$1" --register=no \
      ${keep_unit:+"$keep_unit"} --resolv-conf=off --console=passive --network-namespace-path="/run/netns/$world-$1" "${@:2}"
  ) &>"$work/$1.log" &
  started+=($!)
  booted[$1]=$!
  eventually pgrep --parent $! --exact systemd
  init[$1]=$(pgrep --parent $! --exact systemd)
  eventually on "$1" 'systemctl is-active multi-user.target'
}

cut_power() {
  local root
  kill -KILL "${init[$1]}"
  unset "init[$1]"
  wait "${booted[$1]}" || true
  for root in $(cgroup_roots); do
    [[ ! -d $root/$world-$1 ]] || eventually find "$root/$world-$1" -depth -type d -delete
  done
}

# Cuts the power, and throws the disk away.
destroy() {
  cut_power "$1"
  umount --lazy "$work/$1"
}

stop_world() {
  local place root
  kill "${started[@]}" 2>/dev/null || true
  wait
  for place in "${places[@]}"; do
    ip netns delete "$world-$place" 2>/dev/null || true
    for root in $(cgroup_roots); do
      [[ ! -d $root/$world-$place ]] || find "$root/$world-$place" -depth -type d -delete
    done
  done
  for place in server home plain; do umount --lazy "$work/$place" 2>/dev/null || true; done
  rm -rf --one-file-system "$work"
}
