// What pstest needs of Google's common module, whose package for tests brings in 130 more.
module cloud.google.com/go

go 1.27.0

require google.golang.org/grpc v1.86.0
