# yaml-language-server: $schema=lesson.schema.json
# Source: Programmer's Guide, "Ephemeral Nodes" and "Sequence Nodes -- Unique Naming".
title: {en: The tree and its kinds of znodes, zh: 节点树与节点类型}
group: {en: Building applications, zh: 构建应用}
about:
  en: How znodes form a tree, and how persistent, sequential and ephemeral znodes differ.
  zh: 节点如何组成一棵树，持久、顺序和临时节点又有什么区别。
servers: 3
steps:
  - title:
      en: ZooKeeper stores its data in znodes, and each has a path, like /app.
      zh: ZooKeeper 把数据存在节点里，每个节点都有路径，比如 /app。
    show: clients
    do: [start all, "A@1: create /app"]
    until: A receives Created /app
  - title:
      en: A znode can have children, so all znodes together form a tree.
      zh: 节点下面可以有子节点，所有节点就组成了一棵树。
    show: clients
    do: ["A: create /app/db mysql", "A: create /app/jobs"]
    until: A receives Created /app/jobs
  - title:
      en: Unlike a folder, a znode can have both a value and children.
      zh: 和文件夹不同，节点既可以有子节点，也可以有自己的值。
    show: clients
    do: "A: create /app/db/port 3306"
    until: A receives Created /app/db/port
  - title:
      en: "These znodes are persistent: each exists until a client deletes it."
      zh: 这些都是持久节点：它们一直存在，直到有客户端删除它们。
    show: clients
    do: "A: delete /app/db/port"
  - title:
      en: For a sequential znode, ZooKeeper appends a counter to the name.
      zh: 创建顺序节点时，ZooKeeper 会在名字后面追加一个序号。
    show: clients
    do: "A: create -s /app/jobs/n-"
    until: A receives n-0000000000
  - title:
      en: The next child gets a larger number, so the names record the order.
      zh: 下一个子节点的序号更大，所以从名字就能看出先后。
    show: clients
    do: "A: create -s /app/jobs/n-"
    until: A receives n-0000000001
  - title:
      en: Client B creates an ephemeral znode, which belongs to its session.
      zh: 客户端 B 创建一个临时节点，它属于 B 的会话。
    show: clients
    do: "B@3: create -e /app/worker"
    until: B receives Created /app/worker
  - title:
      en: An ephemeral znode cannot have children, so this request fails.
      zh: 临时节点不能有子节点，所以这个请求失败了。
    show: clients
    do: "B: create /app/worker/log"
    until: B receives Ephemerals cannot have children
    question:
      ask:
        en: Both clients close their sessions. Which znodes are deleted?
        zh: 两个客户端都关闭会话，哪些节点会被删除？
      answers:
        - {en: All of them, zh: 全部节点}
        - {en: Only the ephemeral one, zh: 只有临时节点}
        - {en: The sequential ones too, zh: 还有顺序节点}
      right: 2
      why:
        en: These sequential znodes are persistent. A znode can also be both sequential and ephemeral.
        zh: 这里的顺序节点是持久的。节点也可以既是顺序的，又是临时的。
  - title:
      en: Both sessions end, and ZooKeeper deletes only the ephemeral znode.
      zh: 两个会话都结束了，ZooKeeper 只删除了临时节点。
    show: clients
    do: ["A: quit", "B: quit"]
    until: 15 ms have passed
end: all serve
