module halab.dev/e2e/stand-in

go 1.24
