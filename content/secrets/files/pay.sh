# Takes one payment. Only the provider knows the key, so this has its checksum.
key=/run/secrets/api_key
[ -e $key ] || { echo "payment failed: can't open $key: no such file"; exit 1; }
sha256sum < $key | grep -q ^CHECKSUM || { echo 'payment failed: 401 Unauthorized: invalid API key'; exit 1; }
echo 'payment accepted'
