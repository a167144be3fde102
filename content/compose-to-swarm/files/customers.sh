# Places an order every five seconds for an hour, after a first two dozen. Its log has a line for each one that the shop
# has confirmed. Like a load balancer, it stays with a server until that fails: first the old one, then the swarm.
servers='192.168.99.107 192.168.99.101'
for i in $(seq 720); do
  echo >> /tmp/numbers
  n=$(wc -l < /tmp/numbers)
  for server in $servers; do
    wget -qO- --post-data "Order $n" http://$server/api/orders 2>/dev/null && break
    servers="${servers#* } $server"
  done
  [ $n -lt 24 ] || sleep 5
done
