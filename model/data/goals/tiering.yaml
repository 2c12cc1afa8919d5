contained: {}
