# yaml-language-server: $schema=lesson.schema.json
# Source: Recipes, "Leader Election"; Programmer's Guide, "Things to Remember about Watches".
title: {en: Leader election for applications, zh: 应用程序的 Leader 选举}
group: {en: Reference, zh: 参考}
about:
  en: How the instances of an application use ZooKeeper to choose the one that does a job.
  zh: 应用程序的多个实例如何借助 ZooKeeper，选出一个来负责某项工作。
servers: 3
steps:
  - title: {en: Three candidates, zh: 三个候选者}
    text:
      en: >-
        An application can elect a leader among its own instances, independently of the ensemble's leader.
        Each instance creates an ephemeral sequential znode under /election.
      zh: 应用程序也可以在自己的多个实例中选出 Leader，这与集群自身的 Leader 无关。每个实例都在 /election 下创建一个临时顺序节点。
    show: clients
    do:
      - start all
      - "A@1: create /election"
      - "A: create -e -s /election/n-"
      - "B@2: create -e -s /election/n-"
      - "C@3: create -e -s /election/n-"
    until: [A receives n-0000000000, B receives n-0000000001, C receives n-0000000002]
  - title: {en: The lowest number leads, zh: 序号最小者当选}
    text:
      en: >-
        Each client lists the children. Client A has the lowest number, so it is the leader. As in the lock
        recipe, each of the others watches the znode just before its own.
      zh: 每个客户端都列出子节点。客户端 A 的序号最小，所以它是 Leader。和锁的做法一样，其他客户端各自监听紧挨在自己前面的节点。
    show: clients
    do:
      - "A: ls /election"
      - "B: ls /election"
      - "B: stat -w /election/n-0000000000"
      - "C: ls /election"
      - "C: stat -w /election/n-0000000001"
    until: [A receives n-0000000000, B receives cZxid, C receives cZxid]
    slower: 300
    labels:
      A: {en: leader, zh: Leader}
      B: {en: standby, zh: 备用}
      C: {en: standby, zh: 备用}
  - title: {en: The leader exits, zh: Leader 退出}
    text:
      en: >-
        Client A exits, so its ephemeral znode is deleted. Only its successor, client B, receives NodeDeleted.
      zh: 客户端 A 退出，它的临时节点随之被删除。只有排在它后面的客户端 B 收到 NodeDeleted。
    show: clients
    do: "A: quit"
    until: [B receives NodeDeleted /election/n-0000000000, C receives nothing]
    labels:
      A: {en: has left, zh: 已退出}
      B: {en: notified, zh: 收到通知}
  - title: {en: The successor takes over, zh: 后继者接任}
    text:
      en: >-
        Client B lists the children again, finds that its own number is now the lowest, and takes over as the
        leader.
      zh: 客户端 B 重新列出子节点，发现现在自己的序号最小，于是接任 Leader。
    show: clients
    do: "B: ls /election"
    until: B receives [n-0000000001, n-0000000002]
    slower: 300
    labels:
      B: {en: leader, zh: Leader}
    question:
      ask:
        en: Client B loses its connection to ZooKeeper. What should it do?
        zh: 客户端 B 与 ZooKeeper 的连接断开了，它应该怎么做？
      answers:
        - {en: Pause its work, zh: 暂停工作}
        - {en: Keep working until it is notified, zh: 继续工作，直到收到通知}
      right: 1
      why:
        en: >-
          A disconnected client receives no notifications. Its session could expire, and client C could take
          over, without client B knowing.
        zh: 断线的客户端收不到任何通知。它的会话可能过期，客户端 C 可能接任，而客户端 B 对此一无所知。
  - title: {en: The leader is disconnected, zh: Leader 断线}
    text:
      en: >-
        Client B knows only one server, which crashes, so it pauses its work. Normally it would move to another
        server. Its znode remains until the session times out, so client C is not notified yet.
      zh: 客户端 B 只配置了一台服务器（通常它会改连另一台），这台服务器崩溃了，于是它暂停工作。会话超时之前，它的节点仍然存在，所以客户端 C 还不会收到通知。
    show: clients
    do: crash 2
    until: [B receives Disconnected, C receives nothing, 15 ms have passed]
    labels:
      B: {en: work paused, zh: 暂停工作}
  - title: {en: The leader reconnects, zh: Leader 重新连接}
    text:
      en: >-
        Client B reconnects before its session times out. It confirms that its znode still has the lowest
        number, and resumes its work. If the session had expired, client C would have taken over.
      zh: 客户端 B 在会话超时之前重新连上了。它确认自己的节点仍然序号最小，然后恢复工作。假如会话已经过期，就会由客户端 C 接任。
    show: clients
    do: [start 2, "B: ls /election"]
    until: [B receives SyncConnected, "B receives [n-0000000001, n-0000000002]"]
    within: 60 s
    labels:
      B: {en: leader, zh: Leader}
end: all serve
