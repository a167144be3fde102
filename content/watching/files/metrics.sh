# Blocks the engine's metrics port with "off", and opens it again with "on".
rule='INPUT -p tcp --dport 9323 -j REJECT'
iptables -D $rule 2>/dev/null
if [ "$1" = off ]; then iptables -I $rule; fi
