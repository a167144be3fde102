# The stack file of Little Teapot.
services:
  web:
    image: demo/shop:1.0
