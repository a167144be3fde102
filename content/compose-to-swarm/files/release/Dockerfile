FROM demo/shop:1.2
