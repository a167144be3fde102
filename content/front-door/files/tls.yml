tls:
  certificates:
    - certFile: /run/secrets/site.crt
      keyFile: /run/secrets/site.key
