route:
  receiver: on-call
  group_by: [alertname]
  group_wait: 5s
  group_interval: 10s
receivers:
  - name: nobody
  - name: on-call
    webhook_configs:
      - url: http://192.168.99.102:8025
