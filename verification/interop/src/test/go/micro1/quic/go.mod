module github.com/lucas-clemente/quic-go

go 1.27.0
