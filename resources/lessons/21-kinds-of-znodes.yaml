# yaml-language-server: $schema=lesson.schema.json
# Source: Programmer's Guide, "Ephemeral Nodes" and "Sequence Nodes -- Unique Naming".
title: {en: Kinds of znodes, zh: 节点的类型}
group: {en: Znodes and watches, zh: 节点与监听}
about:
  en: "Persistent, sequential and ephemeral znodes: the building blocks of locks, queues and member lists."
  zh: 持久节点、顺序节点和临时节点：锁、队列和成员列表的基础。
servers: 3
steps:
  - title: {en: A persistent znode, zh: 持久节点}
    text:
      en: >-
        Client A creates /work. By default, a znode is persistent: it exists until a client deletes it. A
        znode can hold a value and also have children.
      zh: 客户端 A 创建 /work。节点默认是持久节点，会一直存在，直到有客户端删除它。节点既可以保存值，也可以有子节点。
    show: clients
    do: [start all, "A@1: create /work"]
    until: A receives Created /work
  - title: {en: Sequential znodes, zh: 顺序节点}
    text:
      en: >-
        Client A creates two sequential znodes with the option -s. ZooKeeper appends a ten-digit counter to
        the name. The parent keeps that counter, so each new child gets a larger number.
      zh: 客户端 A 用 -s 选项创建了两个顺序节点。ZooKeeper 会在名称后面追加一个十位数的序号。序号由父节点维护，所以越晚创建的子节点，序号越大。
    show: clients
    do: ["A: create -s /work/task-", "A: create -s /work/task-"]
    until: A receives /work/task-0000000001
  - title: {en: An ephemeral znode, zh: 临时节点}
    text:
      en: >-
        Client A creates /work/worker with the option -e. This is an ephemeral znode: it belongs to the
        session that created it. A znode can be both ephemeral and sequential.
      zh: 客户端 A 用 -e 选项创建 /work/worker。这是一个临时节点，它属于创建它的会话。一个节点可以既是临时节点，又是顺序节点。
    show: clients
    do: "A: create -e /work/worker"
    until: A receives Created /work/worker
    question:
      ask:
        en: Client A closes its session. How many children of /work remain?
        zh: 客户端 A 关闭会话后，/work 还剩几个子节点？
      answers: [{en: One, zh: 一个}, {en: Two, zh: 两个}, {en: Three, zh: 三个}, {en: None, zh: 没有}]
      right: 2
      why:
        en: Only the ephemeral znode is deleted with the session. The two sequential znodes are persistent.
        zh: 只有临时节点会随会话一起删除。那两个顺序节点是持久节点。
  - title: {en: The session ends, zh: 会话结束}
    text:
      en: >-
        Client A closes its session, and ZooKeeper deletes /work/worker. If the client had crashed instead,
        the znode would have been deleted when the session timed out.
      zh: 客户端 A 关闭会话，ZooKeeper 随即删除 /work/worker。如果客户端是宕机而不是正常退出，这个节点要等到会话超时才会被删除。
    show: clients
    do: ["A: quit", "B@3: ls /work"]
    until: B receives [task-0000000000, task-0000000001]
  - title: {en: Ephemeral znodes have no children, zh: 临时节点不能有子节点}
    text:
      en: >-
        Client B creates the ephemeral znode /work/temp, and then tries to create a child of it. The request
        fails, because an ephemeral znode can be deleted at any time and therefore cannot have children.
      zh: 客户端 B 创建临时节点 /work/temp，再尝试为它创建子节点，结果失败了。临时节点随时可能被删除，所以不能有子节点。
    show: clients
    do: ["B: create -e /work/temp", "B: create /work/temp/child"]
    until: B receives Ephemerals cannot have children
end: all serve
