FROM demo/web:1.1
