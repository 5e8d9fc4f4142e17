lock L
A pause 30
