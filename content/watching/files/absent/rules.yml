groups:
  - name: nodes
    rules:
      - alert: NodeDown
        expr: sum(swarm_manager_nodes{state="down"}) > 0
  - name: tasks
    rules:
      - alert: TasksMissing
        expr: sum(swarm_manager_tasks_total{state=~"pending|preparing|starting"}) > 0
        for: 5m
      - alert: NoSwarmMetrics
        expr: absent(swarm_manager_nodes)
        for: 30s
