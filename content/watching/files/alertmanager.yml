route:
  receiver: nobody
  group_by: [alertname]
  group_wait: 5s
  group_interval: 10s
receivers:
  - name: nobody
