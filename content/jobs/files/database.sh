# Starts the service db on the node $1, with 137 orders, and empties /backups on every host.
set -e
for host in swarm-manager swarm-worker1 swarm-worker2; do
  ssh $host 'rm -rf /backups; mkdir /backups; docker pull -q postgres:16'
done
docker network inspect data || docker network create -d overlay data
docker secret inspect db_password || printf o0l0ng | docker secret create db_password -
docker service create -q --name db --network data --endpoint-mode dnsrr --constraint node.hostname==$1 \
  --secret db_password -e POSTGRES_PASSWORD_FILE=/run/secrets/db_password \
  --mount source=orders,target=/var/lib/postgresql/data postgres:16
inside='docker exec -i $(docker ps -q -f name=db)'
until ssh $1 "$inside pg_isready -h 127.0.0.1" < /dev/null; do sleep 1; done
{
  echo 'drop table if exists orders; create table orders (id integer primary key, item text);'
  for id in $(seq 137); do echo "insert into orders values ($id, 'teapot');"; done
} | ssh $1 "$inside psql -q -U postgres"
