FROM demo/web:2.0-crash
