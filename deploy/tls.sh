#!/bin/sh
# Creates an authority, a key for the nodes and a key for a client in the folder tls, with the JDK's keytool.
# The argument has the names of all nodes as in nodes.json, such as dns:n1.example.com,ip:10.0.0.2.
set -eu
: "${TLS_PASSWORD:?set it to a password of at least six characters}"
hosts=${1:-dns:localhost,ip:127.0.0.1}

mkdir -p tls
cd tls
if [ ! -f trust.p12 ]; then
  keytool -genkeypair -alias ca -dname CN=mini-dynamo-authority -keyalg EC -ext bc:c -ext ku:c=keyCertSign,cRLSign -validity 3650 \
    -keystore authority.p12 -storepass "$TLS_PASSWORD"
  keytool -exportcert -alias ca -rfc -file authority.pem -keystore authority.p12 -storepass "$TLS_PASSWORD"
  keytool -importcert -alias ca -noprompt -file authority.pem -keystore trust.p12 -storepass "$TLS_PASSWORD"
fi
# A second run renews the keys. It stops here, with the old keys intact, if the authority is missing or has another password.
keytool -list -alias ca -keystore authority.p12 -storepass "$TLS_PASSWORD"

# Safari demands the usage serverAuth. Nodes also call each other, and so need clientAuth too.
issue() { # issue NAME HOSTS
  rm -f "$1.p12"
  keytool -genkeypair -alias key -dname "CN=$1" -keyalg EC -validity 365 -keystore "$1.p12" -storepass "$TLS_PASSWORD"
  keytool -certreq -alias key -keystore "$1.p12" -storepass "$TLS_PASSWORD" |
    keytool -gencert -alias ca -ext "san=$2" -ext eku=serverAuth,clientAuth -validity 365 -rfc \
      -keystore authority.p12 -storepass "$TLS_PASSWORD" >"$1.pem"
  cat authority.pem >>"$1.pem"
  keytool -importcert -alias key -noprompt -file "$1.pem" -keystore "$1.p12" -storepass "$TLS_PASSWORD"
}
issue node "$hosts"
issue client dns:client
