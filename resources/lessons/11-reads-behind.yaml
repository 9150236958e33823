# yaml-language-server: $schema=lesson.schema.json
# Source: ZooKeeper Internals, "Consistency Guarantees".
title: {en: Reading from a follower, zh: 从 Follower 读取}
group: {en: Writes and reads, zh: 写入与读取}
about:
  en: What a read returns when its server is behind the leader, and what sync does about it.
  zh: 服务器落后于 Leader 时读取会返回什么，以及 sync 的作用。
servers: 3
steps:
  - title: {en: Two clients read, zh: 两个客户端读取}
    text:
      en: >-
        Client A is connected to server 1, and client B to server 2. Both read /price and get the value 10. A
        read is not a transaction, so it needs no proposal and no quorum.
      zh: 客户端 A 连接服务器 1，客户端 B 连接服务器 2。两者读取 /price，得到的值都是 10。读取不是事务，不需要提议，也不需要法定人数。
    show: clients
    do: [start all, "A@1: create /price 10", "A: get /price", "B@2: get /price"]
    until: [A receives 10, B receives 10]
  - title: {en: A follower falls behind, zh: 一个 Follower 落后了}
    text:
      en: >-
        The link between server 1 and the leader fails. A client on server 2 sets /price to 20. Servers 2 and
        3 are a quorum, so they commit the write as 1·4 without server 1.
      zh: 服务器 1 与 Leader 之间的链路中断。服务器 2 上的客户端把 /price 改为 20。服务器 2 和服务器 3 已达到法定人数，所以不等服务器 1，就把这次写入提交为 1·4。
    show: logs
    do: [cut 1 3, "B: set /price 20"]
    until: [3 is ahead of 1, 2 and 3 have the same log]
    slower: 300
    question:
      ask:
        en: A client on server 1 reads /price right now. What does it get?
        zh: 服务器 1 上的客户端此刻读取 /price，会得到什么？
      answers:
        - {en: "Old value, 10", zh: 旧值 10}
        - {en: "New value, 20", zh: 新值 20}
        - {en: An error, zh: 一个错误}
      right: 1
      why:
        en: >-
          A server answers reads from its own copy of the data. Server 1 keeps serving until it notices that
          it has lost the leader.
        zh: 服务器直接用自己的数据副本响应读取。在发现自己与 Leader 失去联系之前，服务器 1 会继续提供服务。
  - title: {en: A stale read, zh: 读到旧值}
    text:
      en: >-
        Client B reads 20, but client A still reads 10. This is called a stale read, and it is allowed.
        ZooKeeper guarantees that all clients see changes in the same order, not that they see them at the
        same time.
      zh: 客户端 B 读到 20，客户端 A 却仍然读到旧值 10。这是允许的：ZooKeeper 保证所有客户端按相同的顺序看到更改，但不保证在同一时刻看到。
    show: overview
    do: ["B: get /price", "A: get /price"]
    until: [B receives 20, A receives 10]
    labels:
      A: {en: old value, zh: 读到旧值}
      B: {en: new value, zh: 读到新值}
  - title: {en: Call sync first, zh: 先调用 sync}
    text:
      en: >-
        The link is restored. To avoid a stale read, client A calls sync before it reads. The call returns
        when server 1 has caught up with the leader, so client A now reads 20.
      zh: 链路恢复。为了避免读到旧值，客户端 A 在读取之前先调用 sync。服务器 1 赶上 Leader 的进度后，sync 才会返回，所以客户端 A 现在读到 20。
    show: clients
    do: [heal all, "A: sync /price", "A: get /price"]
    until: A receives 20
    labels:
      A: {en: "calls sync, then reads", zh: 先 sync，再读取}
      B: ""
  - title: {en: The limit of sync, zh: sync 的局限}
    text:
      en: >-
        This is not a strict guarantee, because sync does not involve a quorum. In rare cases, a leader that
        has just been replaced answers it. If a read must never be stale, perform a write first, as client A
        does here.
      zh: 不过 sync 不经过法定人数的确认，所以并不是严格的保证：极少数情况下，响应它的是刚被取代的旧 Leader。如果绝不能读到旧值，就像客户端 A 这样，先执行一次写入，再读取。
    show: clients
    do: ["A: create /marker", "A: get /price"]
    until: [A receives Created /marker, A receives 20, all have the same log]
    labels:
      A: {en: "writes, then reads", zh: 先写入，再读取}
end: all have the same log
