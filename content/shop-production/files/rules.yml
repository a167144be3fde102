groups:
  - name: shop
    rules:
      # When should it raise an alert?
