# yaml-language-server: $schema=lesson.schema.json
# Source: ZooKeeper Internals, "Active Messaging"; Programmer's Guide, "ZooKeeper Sessions".
title: {en: How a write is committed, zh: 一次写入如何提交}
group: {en: Writes and reads, zh: 写入与读取}
about:
  en: "The path of a write in the Zab protocol: the proposal, the acknowledgements and the commit."
  zh: Zab 协议中一次写入的全过程：提议、确认和提交。
servers: 3
steps:
  - title: {en: The transaction log, zh: 事务日志}
    text:
      en: >-
        Every change to the data is called a transaction. Each server records the transactions in order in a
        log on its disk. Server 3 has just been elected, and all three logs are still empty.
      zh: 对数据的每一次更改称为一个事务。每台服务器都把事务按顺序记录在磁盘上的日志中。服务器 3 刚刚当选，三份日志都还是空的。
    show: logs
    do: start all
    until: [3 is LEADING, all serve]
  - title: {en: A client opens a session, zh: 客户端建立会话}
    text:
      en: >-
        A client connects to server 3 and opens a session, which lasts until the client closes it or stays
        silent for too long. Opening a session is itself a transaction, so every log now has the entry 1·1.
      zh: 一个客户端连接到服务器 3，并建立会话。会话一直有效，直到客户端将其关闭，或者长时间没有消息而超时。建立会话本身也是一个事务，所以每份日志中都有了 1·1 这条记录。
    show: logs
    do: "A@3: ls /"
    until: [A receives zookeeper, all have the same log, 1 and 2 have received COMMIT]
    slower: 1000
  - title: {en: The client creates a znode, zh: 客户端创建节点}
    text:
      en: >-
        ZooKeeper stores its data in a tree of znodes. A znode has a path, like a file, and holds a small
        value. Client A creates the znode /app. The next steps show what the servers do during such a write.
      zh: ZooKeeper 把数据保存在一棵由节点 (znode) 组成的树中。节点像文件一样有路径，并保存一个较小的值。客户端 A 创建了节点 /app。接下来看看服务器如何处理这样一次写入。
    show: clients
    do: "A: create /app hello"
    until: [A receives Created /app, all have committed /app]
  - title: {en: The leader proposes, zh: Leader 发出提议}
    text:
      en: >-
        We pause both followers to see each stage. The client creates /job. The leader assigns the zxid 1·3,
        logs the transaction and sends it to the followers in a PROPOSAL. It is not yet committed, which means
        that it has not taken effect.
      zh: 为了看清每个阶段，我们先暂停两个 Follower。客户端创建 /job。Leader 为这个事务分配 zxid 1·3，记入日志，并通过提议 (PROPOSAL) 发给 Follower。此时事务尚未提交，也就是还没有生效。
    show: logs
    messages: [PROPOSAL]
    do: [pause 1 2, "A: create /job"]
    until: [3 has logged /job, 1 and 2 have not logged /job, A receives nothing]
    slower: 1000
    question:
      ask:
        en: How many followers must log the transaction before the leader can commit it?
        zh: 需要几个 Follower 把这个事务记入日志，Leader 才能提交？
      answers: [{en: One, zh: 一个}, {en: Both, zh: 两个}, {en: None, zh: 不需要}]
      right: 1
      why:
        en: >-
          A quorum must have the transaction on disk. The leader counts as one of the two servers that are
          needed.
        zh: 把事务写入磁盘的服务器必须达到法定人数。这里需要两台，而 Leader 自己也算一台。
  - title: {en: A follower acknowledges, zh: Follower 确认}
    text:
      en: >-
        Server 1 resumes and writes the proposal to its log. When the entry is safely on disk, it sends the
        leader an acknowledgement, or ACK.
      zh: 服务器 1 恢复运行，把提议写入自己的日志。这条记录可靠地落盘之后，它向 Leader 发送确认 (ACK)。
    show: logs
    messages: [ACK]
    do: resume 1
    until: [1 has logged /job, 1 has sent ACK to 3]
    slower: 1000
  - title: {en: The leader commits, zh: Leader 提交}
    text:
      en: >-
        Two of the three servers have logged 1·3, and that is a quorum. The leader commits the transaction,
        sends COMMIT to the followers and reports success to the client. It does not wait for server 2.
      zh: 三台中已有两台记录了 1·3，达到法定人数。Leader 提交这个事务，向 Follower 发送 COMMIT，并向客户端返回成功。它不会等待服务器 2。
    show: logs
    messages: [COMMIT]
    until: [1 and 3 have committed /job, 2 has not logged /job]
    slower: 1000
  - title: {en: The slow follower catches up, zh: 较慢的 Follower 赶上进度}
    text:
      en: >-
        Server 2 resumes, and processes the messages that were waiting for it. Every server applies the same
        transactions in the same order, but not at the same time.
      zh: 服务器 2 恢复运行，处理积压的消息。所有服务器都按相同的顺序应用相同的事务，但不一定在同一时刻。
    show: logs
    do: resume 2
    until: [all have committed /job, 4 ms have passed]
    slower: 1000
  - title: {en: A write through a follower, zh: 通过 Follower 写入}
    text:
      en: >-
        A client can use any server. A second client opens a session on server 1 (1·4) and creates a znode
        (1·5). Server 1 forwards each to the leader as a REQUEST, and PROPOSAL, ACK and COMMIT follow as
        before.
      zh: 客户端可以使用任何一台服务器。另一个客户端在服务器 1 上建立会话 (1·4) 并创建节点 (1·5)。服务器 1 用 REQUEST 把它们转发给 Leader，之后同样经历 PROPOSAL、ACK 和 COMMIT。
    show: timeline
    messages: [REQUEST]
    do: "B@1: create /more"
    until: [1 has sent REQUEST to 3, all have committed /more, B receives Created]
    slower: 300
end: [all have the same log, A receives Created /job]
