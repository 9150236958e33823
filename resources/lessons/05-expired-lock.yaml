# yaml-language-server: $schema=lesson.schema.json
# Source: Programmer's Guide, "ZooKeeper Sessions" and "Ephemeral Nodes"; Recipes, "Locks".
title: {en: A lock and an expired session, zh: 锁与会话过期}
group: {en: Start here, zh: 从这里开始}
about:
  en: How programs take turns with a lock, and how a holder can lose it without knowing.
  zh: 程序如何用锁轮流工作，持有者又为什么会不知不觉丢了锁。
servers: 3
steps:
  - title:
      en: Two clients must never run the same job at once, so they need a lock.
      zh: 两个客户端不能同时执行同一项任务，所以需要一把锁。
    show: overview
    draw: [clients, states]
    do: [start all, "A@3+: ls /", "B@2+: ls /"]
    until: [3 is LEADING, all have the same log, B receives zookeeper, 10 ms have passed]
  - title:
      en: Each client has a session, which lasts while its heartbeats keep arriving.
      zh: 每个客户端都有一个会话，只要心跳不断，会话就一直有效。
    show: overview
    draw: [clients, states, sessions]
    until: 1000 ms have passed
  - title:
      en: Client A takes the lock by creating an entry, which ZooKeeper calls a znode.
      zh: 客户端 A 创建一条记录来占住锁，这样的记录叫做节点 (znode)。
    show: overview
    draw: [clients, values, states]
    do: "A: create -e /lock A"
    until: [A receives Created, all have committed /lock]
    holders: [A]
  - title:
      en: "This znode is ephemeral: it is deleted when the session of its creator ends."
      zh: 这是一个临时节点：创建者的会话一结束，它就会被删除。
    show: overview
  - title:
      en: Client B tries the same, and fails because the znode already exists.
      zh: 客户端 B 也来创建，但节点已经存在，所以失败了。
    show: overview
    do: "B: create -e /lock B"
    until: B receives already exists
  - title:
      en: Client B sets a watch, which asks for a notification when the znode changes.
      zh: 客户端 B 设置监听 (watch)：节点一有变化，就请通知我。
    show: overview
    do: "B: stat -w /lock"
    until: B receives cZxid
  - title:
      en: Client A freezes, perhaps in a long garbage collection, and its heartbeats stop.
      zh: 客户端 A 卡住了（比如长时间的垃圾回收），心跳也停了。
    show: overview
    draw: [clients, values, states, sessions]
    do: pause A
    until: 1000 ms have passed
    question:
      ask: {en: "What happens to the lock if client A stays silent?", zh: 如果客户端 A 一直没有动静，这把锁会怎样？}
      answers: [{en: It is released after a timeout, zh: 超时后自动释放}, {en: It stays with client A, zh: 一直归客户端 A}]
      right: 1
      why:
        en: The servers cannot tell a frozen client from a dead one. A dead client must not block the others forever.
        zh: 服务器分不清客户端是卡住了还是宕机了，总不能让其他客户端永远等下去。
  - title:
      en: After a timeout, the session expires, and the watch notifies client B.
      zh: 超时之后，会话过期，节点被删除，客户端 B 收到了通知。
    show: overview
    draw: [clients, values, states]
    until: [B receives NodeDeleted, 1 and 2 have received COMMIT, all have the same log]
    within: 60 s
    holders: []
  - title:
      en: Client B tries again, and now gets the lock.
      zh: 客户端 B 再试一次，这回拿到了锁。
    show: overview
    do: "B: create -e /lock B"
    until: [B receives Created, all have committed /lock]
    holders: [B]
  - title:
      en: Client A wakes up, and wrongly believes that it still holds the lock.
      zh: 客户端 A 醒了过来，误以为锁还在自己手里。
    show: overview
    do: resume A
    labels:
      A: {en: believes it has it, zh: 以为还有锁}
  - title:
      en: Client A learns that its session has expired only when it reconnects.
      zh: 直到重新连上服务器，客户端 A 才知道会话早已过期。
    show: overview
    until: A receives Expired
    labels:
      A: ""
  - title:
      en: Locks and settings are all znodes, which form a tree like files in folders.
      zh: 锁和配置都是节点。节点组成一棵树，就像文件夹里的文件。
    show: clients
    do: ["B: create /app", "B: create /app/x 5", "B: create /app/y 8"]
    until: [B receives Created /app/y, all have committed /app/y]
    labels:
      B: {en: holds the lock, zh: 持有锁}
  - title:
      en: "That completes the course: quorums keep writes safe, and sessions free abandoned locks."
      zh: 入门课到此结束：过半确认保住了写入，会话过期释放了无主的锁。
    show: clients
  - title: {en: Free a lock without its holder, zh: 不靠持有者释放锁}
    draw: [clients, values, states]
    setup: [start all, "A@1: create -e /lock A", "B@2: stat -w /lock"]
    goals:
      - text:
          en: Let client B see the lock of client A disappear.
          zh: 让客户端 B 看到客户端 A 的锁消失。
        when: [B receives NodeDeleted]
      - text:
          en: Give the lock to client B.
          zh: 让客户端 B 拿到锁。
        when: [B receives Created]
    hints:
      - en: Client A knows only server 1, so all its heartbeats go there.
        zh: 客户端 A 只知道服务器 1，心跳都发往那里。
      - en: Crash server 1, and wait for the session to expire.
        zh: 让服务器 1 宕机，然后等会话过期。
    allow: [crash, start, "B: create -e /lock B"]
    fewest: 2
    solution: [crash 1, wait, "B: create -e /lock B"]
    success:
      en: The session of client A expired, which deleted its ephemeral znode.
      zh: 客户端 A 的会话过期，它的临时节点也就被删除了。
end: [A receives Expired, B receives Created /lock, all have the same log]
