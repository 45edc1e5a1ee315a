// Socket.IO as its manual shows it: what one client posts goes to all. It checks nothing.
// node server.js [storing] PORT. A storing one first commits each post to SQLite, as durably as the hub.
import { createServer } from 'node:http';
import Database from 'libsql';
import { Server } from 'socket.io';

const database = process.argv[2] === 'storing' ? new Database('posts.db') : null;
database?.exec('pragma journal_mode = wal; pragma synchronous = full; create table posts (id integer primary key, body text)');
const insert = database?.prepare('insert into posts (body) values (?)');

const http = createServer();
const io = new Server(http);
io.on('connection', socket => socket.on('post', body => {
  insert?.run(body);
  io.emit('posted', body);
}));
http.listen(Number(process.argv.at(-1)), '127.0.0.1');
