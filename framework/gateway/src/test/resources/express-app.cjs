// An Express application with a login and Socket.IO, written for the root of its host. Prints its address.
const express = require('express');
const { Server } = require('socket.io');

const app = express();
app.get('/', (request, response) => response.send('login'));
app.get('/login', (request, response) => response.cookie('user', 'ann', { path: '/account' }).redirect('/account'));
app.get('/account', (request, response) => response.send(request.headers.cookie));

const server = app.listen(0, '127.0.0.1', () => console.log(`http://127.0.0.1:${server.address().port}`));
const io = new Server(server);
io.engine.use(({ headers }, response, next) =>
  next(headers.origin === `http://${headers['x-forwarded-host']}` ? undefined : new Error('wrong origin')));
io.on('connection', socket => socket.on('echo', (text, reply) => reply(text)));
