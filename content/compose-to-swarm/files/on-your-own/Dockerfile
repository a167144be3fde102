FROM demo/shop:1.3
