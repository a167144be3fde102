groups:
  - name: shop
    rules:
      - alert: ShopDown
        expr: absent(shop_database_up == 1)
        for: 30s
