# yaml-language-server: $schema=lesson.schema.json
# Source: FastLeaderElection (totalOrderPredicate); ZooKeeper Internals, "Summary".
title: {en: "Server ID or zxid?", zh: 服务器 ID 还是 zxid？}
group: {en: Reference, zh: 参考}
about:
  en: An election between two servers, one of which has missed a committed write.
  zh: 两台服务器参加选举，其中一台错过了已提交的写入。
servers: 3
steps:
  - title: {en: Three equal logs, zh: 三份相同的日志}
    text:
      en: Server 3 is the leader. A client has created /early, and all three logs end at 1·2.
      zh: 服务器 3 是 Leader。客户端创建了 /early，三份日志都以 1·2 结尾。
    show: logs
    do: [start all, "A@3: create /early"]
    until: [3 is LEADING, all serve, all have committed /early, A receives Created]
  - title: {en: Server 2 misses a write, zh: 服务器 2 错过一次写入}
    text:
      en: >-
        Server 2 is stopped, and the client creates /late. Servers 1 and 3 are a quorum, so they commit it as
        1·3, and the client receives a success response.
      zh: 服务器 2 停止运行，随后客户端创建 /late。服务器 1 和服务器 3 达到法定人数，把它提交为 1·3，客户端收到了成功的响应。
    show: logs
    do: [stop 2, "A: create /late"]
    until: [A receives Created /late, 1 and 3 have committed /late, 2 has not logged /late]
    slower: 300
  - title: {en: The other servers crash, zh: 其余服务器崩溃}
    text:
      en: Servers 1 and 3 crash too. No server is running now, but the logs are safe on their disks.
      zh: 服务器 1 和服务器 3 也崩溃了。现在没有服务器在运行，但日志都完好地保存在磁盘上。
    show: logs
    do: crash 1 3
    until: 1 and 3 are CRASHED
    slower: 1000
    question:
      ask:
        en: Servers 1 and 2 start together. Which one becomes the leader?
        zh: 同时启动服务器 1 和服务器 2，哪一台会成为 Leader？
      answers: [{en: Server 1, zh: 服务器 1}, {en: Server 2, zh: 服务器 2}]
      right: 1
      why:
        en: >-
          Their epochs are equal, so the larger zxid wins. If server 2 became the leader, the committed write
          /late would be lost.
        zh: 两者的纪元相同，所以 zxid 大的胜出。假如服务器 2 当选，已提交的 /late 就会丢失。
  - title: {en: The larger zxid wins, zh: zxid 大的胜出}
    text:
      en: >-
        Server 2 switches to server 1, because 1·3 is larger than 1·2. Server IDs are compared only when the
        epochs and the last zxids are equal.
      zh: 服务器 2 改投服务器 1，因为 1·3 大于 1·2。只有纪元和最后的 zxid 都相同时，才比较服务器 ID。
    show: votes
    do: start 1 2
    until: 1 and 2 vote for 1
    slower: 1000
  - title: {en: No committed write is lost, zh: 已提交的写入不会丢失}
    text:
      en: >-
        Server 1 leads, and sends /late to server 2 in a DIFF. A commit needs a quorum, and so does an
        election. Any two quorums share a server, so the winner always has every committed transaction.
      zh: 服务器 1 当选，并通过 DIFF 把 /late 发给服务器 2。提交需要法定人数，选举也需要法定人数，而任意两个过半的集合必有交集，所以当选者一定拥有全部已提交的事务。
    show: logs
    messages: [DIFF]
    until: [1 is LEADING, 1 has sent DIFF to 2, 1 and 2 serve, 2 has committed /late]
end: [1 is LEADING, 1 and 2 have the same log]
