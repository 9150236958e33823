# yaml-language-server: $schema=lesson.schema.json
# Source: Administrator's Guide, "Clustered (Multi-Server) Setup"; QuorumMaj (containsQuorum).
title: {en: "How many servers can fail?", zh: 最多能有几台服务器故障？}
group: {en: More about the servers, zh: 深入了解服务器}
about:
  en: An ensemble of five loses one server after another.
  zh: 五台服务器的集群，一台接一台地宕机。
servers: 5
steps:
  - title:
      en: This ensemble has five servers, so a quorum needs three of them.
      zh: 这个集群有五台服务器，至少三台才算过半。
    show: overview
    draw: [values, states]
    do: [start all, "A@4: create /x 5"]
    until: [5 is LEADING, all serve, all have committed /x, A receives Created]
  - title:
      en: Server 1 crashes, but it was a follower, so no election is needed.
      zh: 服务器 1 宕机了。它只是 Follower，所以不用重新选举。
    show: overview
    do: crash 1
  - title:
      en: The four remaining servers are a quorum, and commit x = 8.
      zh: 剩下的四台仍然过半，提交了 x = 8。
    show: overview
    do: "A: set -s /x 8"
    until: [A receives dataVersion = 1, "2, 3, 4 and 5 have the same log", "2, 3, 4 and 5 have committed /x"]
  - title:
      en: The leader's process crashes, and its followers notice the closed connections at once.
      zh: Leader 的进程崩溃，连接随之关闭，Follower 立刻就发现了。
    show: overview
    do: crash 5
    until: "2, 3 and 4 are LOOKING"
  - title:
      en: Three servers are still a quorum, so they elect server 4.
      zh: 三台仍然过半，它们选出了服务器 4。
    show: overview
    until: [4 is LEADING, "2, 3 and 4 serve"]
    question:
      ask:
        en: A third server crashes. What do the last two do?
        zh: 第三台也宕机了，最后两台会怎样？
      answers:
        - {en: Keep serving clients, zh: 继续提供服务}
        - {en: Elect a new leader, zh: 选出新 Leader}
        - {en: Stop serving clients, zh: 停止提供服务}
      right: 3
      why:
        en: Two of five are not a quorum. The other three might be running elsewhere, with their own leader.
        zh: 五台中的两台没有过半。另外三台也许还在别处运行，并且有自己的 Leader。
  - title:
      en: Server 2 crashes, so the leader loses its quorum and steps down.
      zh: 服务器 2 宕机，Leader 凑不够法定人数，只好退位。
    show: overview
    do: crash 2
    until: [3 and 4 are LOOKING, 3 and 4 vote for 4, nobody is LEADING]
  - title:
      en: The last two servers refuse all clients, rather than risk conflicting data.
      zh: 最后两台宁可拒绝所有客户端，也不让数据出现分歧。
    show: overview
    draw: [clients, values, states]
  - title:
      en: Server 1 restarts, which restores the quorum, and it copies x = 8.
      zh: 服务器 1 重启，集群重新过半，它也补上了 x = 8。
    show: overview
    draw: [values, states]
    do: start 1
    until: ["1, 3 and 4 serve", "1, 3 and 4 have committed /x", 1 and 4 have the same log, A receives SyncConnected]
    within: 90 s
  - title:
      en: "The client is served again: five servers tolerate two failures, but not three."
      zh: 客户端又能读取了：五台服务器能容忍两台故障，三台故障就不行。
    show: overview
    draw: [clients, values, states]
    do: "A: get /x"
    until: A receives 8
end: [4 is LEADING, "1, 3 and 4 serve"]
