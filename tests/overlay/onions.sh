# A private network of three authorities and eight relays on the loopback interface of the island net. Wants $daemon, which is
# tor or anon, and $terms, a line for each configuration.

relays=(1 2 3 4 5 6 7 8 9 10 11)

# configure NAME LINE…
configure() {
  mkdir -p -m 700 "$folder/onion-$1"
  printf '%s\n' "$terms" 'TestingTorNetwork 1' 'AssumeReachable 1' 'AddressDisableIPv6 1' 'EnforceDistinctSubnets 0' \
    'PathsNeededToBuildCircuits 0.67' 'ShutdownWaitLength 0' 'Log [rend]info notice stdout' "Nickname n$1" \
    "DataDirectory $folder/onion-$1" "${authorities[@]}" "${@:2}" >"$folder/onion-$1/rc"
}

# run_daemon NAME ISLAND
run_daemon() { behind "onion-$1" "$2" "$daemon" "$defaults_option" /dev/null -f "$folder/onion-$1/rc"; }

# fingerprint NUMBER: makes the relay's keys.
fingerprint() {
  local home=$folder/onion-$1
  mkdir -p -m 700 "$home" "$home/keys"
  echo "$terms" >"$home/rc"
  on net "$daemon" --list-fingerprint --quiet "$defaults_option" /dev/null -f "$home/rc" --DataDirectory "$home" --Nickname "n$1" \
    --ORPort "10.9.0.$1:5000" --Address "10.9.0.$1" --DirAuthority "none 127.0.0.1:1 ffffffffffffffffffffffffffffffffffffffff" >/dev/null
  cut -d ' ' -f 2 "$home/fingerprint"
}

# authority NUMBER FINGERPRINT
authority() {
  local keys=$folder/onion-$1/keys identity
  echo test | "$daemon-gencert" --create-identity-key -m 12 -a "10.9.0.$1:7000" --passphrase-fd 0 \
    -i "$keys/authority_identity_key" -s "$keys/authority_signing_key" -c "$keys/authority_certificate" 2>/dev/null
  identity=$(awk '$1 == "fingerprint" { print $2 }' "$keys/authority_certificate")
  authorities+=("DirAuthority n$1 orport=5000 no-v2 v3ident=$identity 10.9.0.$1:7000 $2")
}

# All relays get one weight. Left to themselves, they report what they have carried in their first seconds, which is nothing for most, and
# nearly every circuit takes the same relay. When that is killed, a service gives up one introduction point after the other, each for
# five minutes, until it has too few to be published.
start_onions() {
  local number lines print
  authorities=()
  date +%s >"$folder/weights"
  for number in "${relays[@]}"; do
    on net ip address add "10.9.0.$number/32" dev lo
    print=$(fingerprint "$number")
    echo "node_id=\$$print bw=1000" >>"$folder/weights"
    [ "$number" -gt 3 ] || authority "$number" "$print"
  done
  for number in "${relays[@]}"; do
    lines=('SocksPort 0' "ORPort 10.9.0.$number:5000" "Address 10.9.0.$number" "OutboundBindAddress 10.9.0.$number" 'ExitRelay 0')
    [ "$number" -gt 3 ] || lines+=("DirPort 10.9.0.$number:7000" 'AuthoritativeDirectory 1' 'V3AuthoritativeDirectory 1'
      'ContactInfo test@localhost' 'TestingV3AuthInitialVotingInterval 20' 'TestingV3AuthInitialVoteDelay 4'
      'TestingV3AuthInitialDistDelay 4' 'V3AuthVotingInterval 60' 'V3AuthVoteDelay 5' 'V3AuthDistDelay 5'
      'TestingAuthDirTimeToLearnReachability 0' 'TestingDirAuthVoteGuard *' 'TestingDirAuthVoteHSDir *'
      "V3BandwidthsFile $folder/weights")
    configure "$number" "${lines[@]}"
    run_daemon "$number" net
  done
}

# Authorities give themselves no weight.
network_is_whole() {
  local consensus=$folder/onion-8/cached-microdesc-consensus
  [ "$(grep -c '^r ' "$consensus")" = ${#relays[@]} ] && [ "$(grep -c '^w Bandwidth=1000$' "$consensus")" = $((${#relays[@]} - 3)) ]
}

# The daemon beside a node, as its operator would run it.
client() {
  configure "$1" 'ClientOnly 1' 'SocksPort 9050' 'ControlPort 9051' 'CookieAuthentication 1' 'VanguardsLiteEnabled 0'
  run_daemon "$1" "$1"
}
