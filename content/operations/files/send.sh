wget -qO /dev/null "http://$RELAY/" && echo sent
