import { formattedLines } from './formatted-lines.ts';

/* Command lines that are common, or difficult to emulate. */

const typed = `
service ls
service ls -q
service ps web
service ps --no-trunc web
service ps -q web
service ps --no-resolve web
service ps web db
service ps web nobody
service ps nobody
service inspect web
service inspect --pretty web
service inspect --pretty db
service inspect --pretty agent
service inspect --pretty job
service inspect nobody
service inspect web nobody
service logs --tail 1 nobody
service scale agent=2
service scale web
service scale web=x
service scale web=-1
service scale nobody=1
service rollback agent
service rm nobody
service create
service create --mode odd nginx
service create --mode global --replicas 2 nginx
service create --replicas 2 --max-concurrent 2 nginx
service create -v /a:/b nginx
service create --name web nginx
service create --name 'bad name' nginx
service create --name d -p 8080:80 nginx
service create --constraint 'node.role=manager' --name d nginx
service create --secret nobody --name d nginx
service create --config nobody --name d nginx
service create --network nobody --name d nginx
service create --network plain --name d nginx
service create --name d 'nginx: 1.10'
service create --name d NGINX
service create --name d --endpoint-mode dnsrr -p 99:80 nginx
service create --name d --limit-cpu 0.00001 nginx
service create --name d --hostname '{{.Nope}}' nginx
service update nobody
service update --mode global web
service update --update-order odd web
service scael web=2
node ls
node ls -q
node inspect self
node inspect --pretty self
node inspect --pretty swarm-worker1
node inspect nobody
node ps
node ps swarm-worker1
node rm nobody
node rm swarm-worker1
node update --role odd swarm-worker1
node update --availability odd swarm-worker1
node promote nobody
node promote swarm-manager2
node demote swarm-worker1
swarm join-token odd
swarm join-token -q worker
swarm init
swarm unlock-key
swarm unlock
swarm join --token x 192.168.99.101:2377
swarm ca --quiet
swarm update --task-history-limit x
swarm odd
stack ls
stack ps shop
stack ps nobody
stack services shop
stack services nobody
stack config -c app.yml
stack config -c bad.yml
stack deploy -c bad.yml x
stack deploy x
stack deploy -c none.yml x
stack rm nobody
network ls
network ls --no-trunc
network inspect front
network inspect nobody
network inspect ingress
network rm front
network rm nobody
network rm ingress
network create front
network create -d odd d
network create -d overlay --subnet x d
network create --subnet 10.9.0.0/24 --gateway 10.8.0.1 d
network connect nobody plain1
network connect back plain1
network disconnect bridge nobody
volume ls
volume ls -q
volume inspect data
volume inspect nobody
volume rm data
volume rm nobody
volume create -d odd d
secret ls
secret ls -q
secret inspect db_password
secret inspect --pretty db_password
secret inspect nobody
secret rm db_password
secret rm nobody
secret create db_password note.txt
secret create 'bad name' note.txt
secret create d nofile
config ls
config inspect site
config inspect --pretty site
config rm site
config rm nobody
config create site note.txt
ps
ps -a
ps -aq
ps -a --no-trunc
ps -n 1
ps -l
ps -s
ps --format json
images
images -q
images -a
images --digests
images nginx
images --no-trunc
image history nginx:1.25
image rm nobody
image ls --format json
pull nobody
pull nginx:no-such-tag
pull NGINX
tag nobody x
inspect nobody
inspect web
inspect --type service web
inspect --type node self
inspect --type network front
inspect --type volume data
inspect --type secret db_password
inspect --type odd x
inspect plain1
logs nobody
logs done
logs --tail 1 done
logs --tail x done
logs --since x done
top done
top plain1
port plain1
port plain1 80
port plain1 99
port nobody
diff nobody
start nobody
stop nobody
kill nobody
kill done
kill -s ODD plain1
restart nobody
pause done
unpause plain1
rm nobody
rm plain1
rename nobody x
rename plain1 done
rename plain1 'bad name'
wait done
exec nobody ls
exec done ls
exec plain1 nosuchcommand
exec plain1
run nobody
run --name plain1 nginx:1.25
run nginx:no-such-tag
run --nope nginx:1.25
run -p x:80 nginx:1.25
run -v a:b:c:d nginx:1.25
run --restart odd nginx:1.25
run --rm --restart always nginx:1.25
run --memory 1k nginx:1.25
run -d -it --name done nginx:1.25
attach done
attach nobody
update nobody
stats --no-stream nobody
cp nobody:/x .
info
info -f '{{.Swarm.LocalNodeState}}'
info -f '{{.Nope}}'
version
version -f '{{.Server.Version}}'
version -f json
system df
system info -f '{{.Name}}'
events --since 1h --until 30m -f type=odd
context ls
context inspect
context show
context use nobody
search nobody
login --help
odd
service rm a/b
node inspect a/b
network rm a/b
container inspect a/b
volume ls --cluster
history -H=false nginx:1.25
tag '' odd
tag nginx:1.25 ''
tag nginx:1.25 odd@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
exec --detach-keys odd nobody ls
swarm ca --ca-cert /nowhere
swarm ca --rotate --ca-key /etc
odd --help
help
help odd
help service
help service ls
--help
--version
-v
--odd
container odd
service
service --help
service odd
service odd --help
container
image
network
volume
system
swarm
node
stack
secret
config
context
`;

export const selectedLines: readonly string[] = [...typed.trim().split('\n'), ...formattedLines].map(
  (line) => `docker ${line}`,
);

/** Command lines that change something, followed by lines that undo the change. */
export const revertedChanges: readonly (readonly string[])[] = [
  ['docker rmi nginx:1.25', 'docker tag nginx:mine nginx:1.25'],
  ['docker run --network nobody nginx:1.25', 'docker rm -f $(docker ps -lq)'],
  ['docker run --network back nginx:1.25', 'docker rm -f $(docker ps -lq)'],
  ['docker run --net none --net-alias x nginx:1.25'],
  ['docker run -d --name diff --net front --net-alias x nginx:1.25', 'docker stop --time 0 diff', 'docker rm diff'],
  ['docker run --name diff --detach-keys odd nginx:1.25', 'docker rm diff'],
  ['docker volume create --name diff', 'docker volume rm diff'],
];
