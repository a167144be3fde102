FROM demo/web:1.0
