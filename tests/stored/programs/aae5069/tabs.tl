store S
worker A:
	read
