// Opens six Socket.IO sessions below /js of an address. Each begins with polling, and prints a line after its upgrade.
const { io } = require('socket.io-client');

const front = process.argv[2];

function fail(error) {
  console.log(error);
  process.exit(1);
}

for (let i = 0; i < 6; i++) {
  const socket = io(front, { path: '/js/socket.io', forceNew: true, reconnection: false, extraHeaders: { Origin: front } });
  socket.on('connect_error', fail);
  socket.io.engine.on('error', fail).on('upgradeError', fail).on('upgrade', async transport => {
    console.log(`${await socket.emitWithAck('echo', 'hello')} by ${transport.name}`);
    socket.close();
  });
}
