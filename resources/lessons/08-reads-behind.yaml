# yaml-language-server: $schema=lesson.schema.json
# Source: ZooKeeper Internals, "Consistency Guarantees".
title: {en: Reading from a follower, zh: 从 Follower 读取}
group: {en: More about the servers, zh: 深入了解服务器}
about:
  en: Why a read can return an old value, and what sync does about it.
  zh: 读取为什么可能返回旧值，sync 又有什么用。
servers: 3
steps:
  - title:
      en: Client A uses server 1, and client B uses server 2.
      zh: 客户端 A 连着服务器 1，客户端 B 连着服务器 2。
    show: overview
    do: [start all, "A@1: create /x 5", "B@2: get /x"]
    until: [3 is LEADING, all have committed /x, all have the same log, B receives 5, 10 ms have passed]
  - title:
      en: A follower answers a read from its own copy, without asking the leader.
      zh: Follower 直接用自己的副本回答读请求，不去问 Leader。
    show: overview
    do: "A: get /x"
    until: A receives 5
  - title:
      en: The link between server 1 and the leader fails.
      zh: 服务器 1 和 Leader 之间的网络断了。
    show: overview
    do: cut 1 3
  - title:
      en: Client B writes x = 8, which server 2 forwards to the leader.
      zh: 客户端 B 写入 x = 8，服务器 2 把这次写入转发给 Leader。
    show: overview
    messages: [REQUEST]
    do: "B: set -s /x 8"
    until: 2 has sent REQUEST to 3
  - title:
      en: Servers 2 and 3 are a quorum, so they commit the write.
      zh: 服务器 2 和 3 已经过半，于是提交了这次写入。
    show: overview
    until: [2 and 3 have committed /x, 2 is ahead of 1, 20 ms have passed]
    question:
      ask:
        en: Client A reads x right now. What does it get?
        zh: 客户端 A 此刻读取 x，会得到什么？
      answers:
        - {en: The old value, zh: 旧值}
        - {en: The new value, zh: 新值}
        - {en: An error, zh: 一个错误}
      right: 1
      why:
        en: Server 1 keeps answering until it notices that it has lost the leader.
        zh: 在发现与 Leader 失去联系之前，服务器 1 会照常回答。
  - title:
      en: Client A still reads x = 5, which is called a stale read.
      zh: 客户端 A 读到的还是 x = 5，这叫读到旧值 (stale read)。
    show: overview
    do: "A: get /x"
    until: A receives 5
  - title:
      en: The link recovers, and client A calls sync, which waits for missed writes.
      zh: 网络恢复了。客户端 A 调用 sync，等服务器补上错过的写入。
    show: overview
    do: [heal all, "A: sync /x"]
    until: [all have the same log, all have committed /x, 10 ms have passed]
  - title:
      en: Server 1 has caught up, so client A now reads x = 8.
      zh: 服务器 1 已经赶上，客户端 A 这回读到了 x = 8。
    show: overview
    do: "A: get /x"
    until: A receives 8
  - title:
      en: Because sync needs no quorum, only writing first strictly guarantees a current read.
      zh: sync 不需要过半确认。如果绝不能读到旧值，就先写入一次再读。
    show: overview
    do: "A: create /y 1"
    until: [A receives Created /y, all have committed /y]
end: [3 is LEADING, all have the same log]
