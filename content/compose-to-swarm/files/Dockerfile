FROM demo/shop:1.1
