# yaml-language-server: $schema=lesson.schema.json
# Source: Recipes, "Out of the Box Applications".
title: {en: Group membership, zh: 成员管理}
group: {en: "Naming, configuration and membership", zh: 命名、配置与成员管理}
about:
  en: A list of running workers that stays up to date automatically.
  zh: 一份自动更新的在线工作进程列表。
servers: 3
steps:
  - title: {en: Workers register, zh: 工作进程注册}
    text:
      en: >-
        Clients A and B are workers. Each registers by creating an ephemeral znode under /members, with its
        address as the value.
      zh: 客户端 A 和客户端 B 是工作进程。它们各自在 /members 下创建一个临时节点来注册，节点的值是自己的地址。
    show: clients
    do:
      - start all
      - "A@1: create /members"
      - "A: create -e /members/a 10.0.0.1"
      - "B@2: create -e /members/b 10.0.0.2"
    until: B receives Created /members/b
    labels:
      A: {en: worker, zh: 工作进程}
      B: {en: worker, zh: 工作进程}
  - title: {en: A manager watches the list, zh: 管理进程监听列表}
    text:
      en: >-
        Client M is the manager. It lists the children of /members to find the running workers, and watches
        that list.
      zh: 客户端 M 是管理进程。它列出 /members 的子节点，得知哪些工作进程在线，并监听这个列表。
    show: clients
    do: "M@3: ls -w /members"
    until: M receives [a, b]
    labels:
      M: {en: knows two workers, zh: 已知两个工作进程}
    question:
      ask:
        en: Client A exits without deleting its znode. What does the manager receive?
        zh: 客户端 A 没有删除自己的节点就退出了，管理进程会收到什么？
      answers:
        - {en: Nothing, zh: 什么也收不到}
        - {en: The name of the worker, zh: 该工作进程的名称}
        - {en: Only that the list changed, zh: 只知道列表变了}
      right: 3
      why:
        en: >-
          ZooKeeper deletes the ephemeral znode, which fires the watch. The notification names the parent, not
          the child.
        zh: ZooKeeper 会删除这个临时节点，从而触发监听。通知中只有父节点的路径，不会指明是哪个子节点。
  - title: {en: A worker leaves, zh: 工作进程退出}
    text:
      en: >-
        The session of client A ends, so ZooKeeper deletes /members/a, and client M receives
        NodeChildrenChanged. After a crash, the same would happen when the session times out.
      zh: 客户端 A 的会话结束，ZooKeeper 删除 /members/a，客户端 M 收到 NodeChildrenChanged。如果工作进程宕机，会话超时后也会发生同样的事。
    show: clients
    do: "A: quit"
    until: M receives NodeChildrenChanged /members
    labels:
      A: {en: has left, zh: 已退出}
      M: {en: notified, zh: 收到通知}
  - title: {en: The manager lists the members again, zh: 管理进程重新读取列表}
    text:
      en: >-
        Client M lists the children again and sets a new watch. It compares the result with the previous list
        to find out which worker has left.
      zh: 客户端 M 重新列出子节点，并再次设置监听。把结果与上一次的列表比较，就知道是哪个工作进程退出了。
    show: clients
    do: "M: ls -w /members"
    until: M receives [b]
    slower: 300
    labels:
      M: {en: knows one worker, zh: 已知一个工作进程}
end: all serve
