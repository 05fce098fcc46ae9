features:
  protocols: [PROTOCOL_GRPC]
  versions: [HTTP_VERSION_2]
  codecs: [CODEC_PROTO]
  compressions: [COMPRESSION_IDENTITY]
  supportsTls: false
