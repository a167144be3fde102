set -a # Export every variable from here on.
. ./.env
docker stack deploy --detach=false -c stack.yml shop
