// Makes the calls of its input with node-zookeeper-client. The argument is the server.
'use strict';
const { once } = require('events');
const zookeeper = require('node-zookeeper-client');

const SKIPPED = 'skipped';
const sessions = new Map();

const data = word => word === 'null' ? null : Buffer.from(word === '-' ? '' : word);
const acl = word => word.split(',').map(entry => {
    const [permissions, scheme, ...id] = entry.split(':');
    return new zookeeper.ACL(Number(permissions), new zookeeper.Id(scheme, id.join(':')));
});
// The library knows neither containers nor TTLs, sends no empty access list and no path that ends with a slash, and
// cannot set data to null.
const canCreate = words => words[2] <= 3 && words[3] !== 'none' && !/.\/$/.test(words[0]);

function show(value) {
    if (Buffer.isBuffer(value)) return `'${value}'`;
    if (Array.isArray(value)) return `[${value.map(show).join(', ')}]`;
    if (value?.czxid) {
        const fields = ['czxid', 'mzxid', 'ctime', 'mtime', 'version', 'cversion', 'aversion', 'ephemeralOwner',
            'dataLength', 'numChildren', 'pzxid'].map(name => value[name]);
        return `stat(${fields.map(field => Buffer.isBuffer(field) ? field.readBigInt64BE() : field).join(' ')})`;
    }
    if (value instanceof Object) return show(Object.entries(value).map(([key, each]) => `${key}: ${show(each)}`));
    return String(value);
}

// Calls a method that has a callback, and gives all that the callback gets.
const answer = (target, method, ...args) => new Promise(resolve => target[method](...args, (error, ...values) => {
    if (method === 'getChildren') values[0]?.sort();
    resolve([error ? `error ${error.code}` : 'ok', ...values.map(show)].join(' '));
}));

function multi(client, parts) {
    const transaction = client.transaction();
    for (const [name, ...words] of parts.join(' ').split('; ').map(part => part.split(' '))) {
        if (name === 'create' && !canCreate(words)) return SKIPPED;
        if (name === 'create') transaction.create(words[0], data(words[1]), acl(words[3]), Number(words[2]));
        else if (name === 'set') transaction.setData(words[0], data(words[1]), Number(words[2]));
        else transaction[name === 'delete' ? 'remove' : 'check'](words[0], Number(words[1]));
    }
    return answer(transaction, 'commit');
}

async function connect(name) {
    const client = zookeeper.createClient(process.argv[2], { sessionTimeout: 30000 });
    const events = [];
    sessions.set(name, { client, events, watch: event => events.push(`event ${event.name} ${event.path}`) });
    client.connect();
    await once(client, 'connected');
    return `session=${client.getSessionId().readBigInt64BE()} timeout=${client.getSessionTimeout()}`;
}

async function call(session, name, ...words) {
    if (name === 'connect') return connect(session);
    const { client, watch } = sessions.get(session);
    const path = words[0];
    const watched = words[1] === 'w' ? [path, watch] : [path];
    switch (name) {
        case 'create':
        case 'create2':
            if (!canCreate(words)) return SKIPPED;
            return answer(client, 'create', path, data(words[1]), acl(words[3]), Number(words[2]));
        case 'delete': return answer(client, 'remove', path, Number(words[1]));
        case 'exists': return answer(client, 'exists', ...watched);
        case 'get': return answer(client, 'getData', ...watched);
        case 'set':
            return words[1] === 'null' ? SKIPPED : answer(client, 'setData', path, data(words[1]), Number(words[2]));
        case 'children':
        case 'children2': return answer(client, 'getChildren', ...watched);
        case 'getAcl': return answer(client, 'getACL', path);
        case 'setAcl':
            return words[1] === 'none' ? SKIPPED : answer(client, 'setACL', path, acl(words[1]), Number(words[2]));
        case 'multi': return multi(client, words);
        case 'auth':
            client.addAuthInfo(words[0], data(words[1]));
            return 'ok';
        case 'close':
            sessions.delete(session);
            client.close();
            await once(client, 'disconnected');
            return 'ok';
        default: return SKIPPED;
    }
}

(async () => {
    for (const line of require('fs').readFileSync(0, 'utf8').trim().split('\n')) {
        console.log(`${line} = ${await call(...line.split(' '))}`);
        for (const [name, { client, events }] of sessions) {
            await answer(client, 'exists', '/'); // The answer comes behind all events.
            events.splice(0).forEach(event => console.log(`    ${name} ${event}`));
        }
    }
})();
