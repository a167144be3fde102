docker node update --availability drain swarm-manager2
docker node update --availability drain swarm-manager3
