# yaml-language-server: $schema=lesson.schema.json
# Source: Administrator's Guide, "Clustered (Multi-Server) Setup"; QuorumMaj (containsQuorum).
title: {en: "How many servers can fail?", zh: 最多能有几台服务器故障？}
group: {en: Quorums and failures, zh: 法定人数与故障}
about:
  en: An ensemble of five loses one server after another.
  zh: 五台服务器组成的集群，服务器接连发生故障。
servers: 5
steps:
  - title: {en: Five servers, zh: 五台服务器}
    text:
      en: >-
        Every election and every commit needs a quorum. The quorum is more than half of all configured
        servers, whether or not they are running. In this ensemble, it is 3 of 5.
      zh: 每次选举和每次提交都需要达到法定人数。法定人数按配置中的全部服务器计算，不论它们是否在运行。在这个集群中，法定人数是五台中的三台。
    show: votes
    do: start all
    until: [5 is LEADING, all serve]
  - title: {en: One failure, zh: 一台故障}
    text:
      en: >-
        Server 1 crashes. It was only a follower, so no election is needed. A client creates /app, and the
        four remaining servers commit it.
      zh: 服务器 1 崩溃。它只是 Follower，所以不需要重新选举。客户端创建 /app，剩下的四台服务器照常提交。
    show: logs
    do: [crash 1, "A@4: create /app"]
    until: ["2, 3, 4 and 5 have committed /app", A receives Created]
    slower: 300
  - title: {en: Two failures, zh: 两台故障}
    text:
      en: >-
        Now the leader, server 5, crashes too. The three remaining servers elect server 4 and continue to
        serve clients.
      zh: 现在 Leader 服务器 5 也崩溃了。剩下的三台服务器选出服务器 4，继续为客户端提供服务。
    show: votes
    do: crash 5
    until: [4 is LEADING, "2, 3 and 4 serve"]
    question:
      ask:
        en: A third server crashes. What do the last two do?
        zh: 第三台服务器也崩溃了，剩下的两台会怎样？
      answers:
        - {en: Keep serving clients, zh: 继续提供服务}
        - {en: Elect a new leader, zh: 选出新 Leader}
        - {en: Stop serving clients, zh: 停止提供服务}
      right: 3
      why:
        en: >-
          Two of five are not a quorum. For all they know, the other three are running elsewhere and have
          their own leader.
        zh: 五台中只剩两台，达不到法定人数。它们无法排除另外三台仍在别处运行，并且已有自己的 Leader。
  - title: {en: Three failures, zh: 三台故障}
    text:
      en: >-
        Server 2 crashes, and the leader loses its quorum. Servers 3 and 4 are LOOKING, and they refuse
        clients. ZooKeeper becomes unavailable rather than risk two conflicting copies of the data.
      zh: 服务器 2 崩溃，Leader 失去了法定人数。服务器 3 和服务器 4 进入 LOOKING 状态，拒绝客户端的连接。ZooKeeper 宁可暂停服务，也不冒数据出现分歧的风险。
    show: votes
    do: crash 2
    until: [3 and 4 are LOOKING, 3 and 4 vote for 4, nobody is LEADING]
    slower: 30
  - title: {en: The quorum is restored, zh: 恢复法定人数}
    text:
      en: >-
        Server 1 restarts, so there is a quorum again, and no committed write has been lost. Five servers
        tolerate two failures. In general, an ensemble needs 2f + 1 servers to tolerate f failures.
      zh: 服务器 1 重启，集群重新达到法定人数，已提交的写入也没有丢失。五台服务器能容忍两台故障。一般来说，要容忍 f 台故障，需要 2f + 1 台服务器。
    show: votes
    do: start 1
    until: ["1, 3 and 4 serve", "1, 3 and 4 have committed /app"]
    within: 90 s
end: [4 is LEADING, "1, 3 and 4 serve"]
