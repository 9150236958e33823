# yaml-language-server: $schema=lesson.schema.json
# Source: LeaderElection (removed by ZOOKEEPER-1932); Administrator's Guide, "electionAlg".
title: {en: The older election algorithm, zh: 旧的选举算法}
group: {en: Reference, zh: 参考}
about:
  en: The polling algorithm that some textbooks still describe, and that ZooKeeper 3.6 removed.
  zh: 一些教材仍在介绍的轮询算法，ZooKeeper 3.6 已将其移除。
servers: 3
election: older
steps:
  - title: {en: Servers poll each other, zh: 服务器互相询问}
    text:
      en: >-
        The other lessons show Fast Leader Election. In the older algorithm, a server does not announce
        its vote. It votes for itself, and then asks each of the other servers in turn for its vote.
      zh: 其他课程演示的是快速选举算法 (Fast Leader Election)。在旧算法中，服务器不会主动发出选票。它先投自己，然后逐一询问其他服务器投给了谁。
    show: timeline
    do: [start 3, start 2, start 1]
    until: 10 ms have passed
    slower: 300
  - title: {en: "Count, sleep and poll again", zh: 计票、休眠、再询问}
    text:
      en: >-
        A server named by a majority of all servers becomes the leader. If there is none, the polling server
        switches to the best candidate, sleeps for one second and polls again. Server 3 wins, because it has
        the largest ID.
      zh: 如果过半的服务器都投给同一台，它就成为 Leader。否则，发起询问的服务器改投其中最优的候选者，休眠一秒后再次询问。服务器 3 的 ID 最大，最终当选。
    show: timeline
    until: [3 is LEADING, 1 and 2 are FOLLOWING]
    slower: 30
  - title: {en: Only the zxid and the ID count, zh: 只比较 zxid 和 ID}
    text:
      en: >-
        The older algorithm compares only the zxid and then the server ID. It uses neither the epoch nor a
        round. After the election, the leader starts a new epoch and the servers accept clients, as usual.
      zh: 旧算法只比较 zxid，再比较服务器 ID，既不比较纪元，也没有轮次。选举结束后的过程没有区别：Leader 开启新纪元，服务器开始接受客户端的连接。
    show: votes
    until: all serve
    slower: 300
    question:
      ask:
        en: Server 3 crashes next. How long will the ensemble be unavailable?
        zh: 接下来服务器 3 崩溃，集群会有多长时间不可用？
      answers:
        - {en: A few milliseconds, zh: 几毫秒}
        - {en: About 200 ms, zh: 约 200 ms}
        - {en: A second or more, zh: 一秒或更久}
      right: 3
      why:
        en: The first poll of server 1 finds no majority, so it sleeps for a second before it polls again.
        zh: 服务器 1 第一次询问时还没有候选者过半，所以它要休眠一秒，才会再次询问。
  - title: {en: A slower recovery, zh: 恢复得更慢}
    text:
      en: >-
        Servers 1 and 2 need at least a second to agree on server 2. Fast Leader Election needs about 200 ms.
        Since ZooKeeper 3.6, it is the only algorithm available.
      zh: 服务器 1 和服务器 2 至少需要一秒才能选出服务器 2，而快速选举算法只需约 200 ms。从 ZooKeeper 3.6 起，只保留了快速选举算法。
    show: timeline
    do: crash 3
    until: [2 is LEADING, 1 is FOLLOWING]
    slower: 30
end: [2 is LEADING, 1 is FOLLOWING]
