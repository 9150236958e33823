# yaml-language-server: $schema=lesson.schema.json
# Source: Recipes, "Out of the Box Applications".
title: {en: Group membership, zh: 成员管理}
group: {en: Building applications, zh: 构建应用}
about:
  en: A list of running workers that stays up to date automatically.
  zh: 一份自动更新的名单，列出正在运行的工作进程。
servers: 3
steps:
  - title:
      en: A manager, client M, creates /members to track the running workers.
      zh: 管理进程（客户端 M）创建 /members，用来记录正在运行的工作进程。
    show: clients
    do: [start all, "M@3: create /members"]
    until: M receives Created
    labels:
      M: {en: manager, zh: 管理进程}
  - title:
      en: Each worker registers by creating an ephemeral znode that holds its address.
      zh: 每个工作进程都创建一个临时节点来注册，并写上自己的地址。
    show: clients
    do: ["A@1: create -e /members/a 10.0.0.1", "B@2: create -e /members/b 10.0.0.2"]
    until: [A receives Created /members/a, B receives Created /members/b]
    labels:
      A: {en: worker, zh: 工作进程}
      B: {en: worker, zh: 工作进程}
  - title:
      en: The manager lists the children of /members, and watches that list.
      zh: 管理进程列出 /members 的子节点，并监听这份名单。
    show: clients
    do: "M: ls -w /members"
    until: M receives [a, b]
    labels:
      M: {en: knows two workers, zh: 已知两个工作进程}
    question:
      ask:
        en: Client A exits without deleting its znode. What does the manager learn?
        zh: 客户端 A 没删节点就退出了，管理进程会得知什么？
      answers:
        - {en: Nothing, zh: 什么也不知道}
        - {en: Which worker has left, zh: 是谁退出了}
        - {en: Only that the list changed, zh: 只知道名单变了}
      right: 3
      why:
        en: ZooKeeper deletes the ephemeral znode. The notification names the parent, not the child.
        zh: ZooKeeper 会删除临时节点，但通知里只有父节点，没有子节点。
  - title:
      en: Client A exits, so ZooKeeper deletes its znode and notifies the manager.
      zh: 客户端 A 退出，ZooKeeper 删除它的节点，并通知管理进程。
    show: clients
    do: "A: quit"
    until: M receives NodeChildrenChanged /members
    labels:
      A: {en: has left, zh: 已退出}
      M: {en: notified, zh: 收到通知}
  - title:
      en: The manager lists and watches again, and finds that only client B remains.
      zh: 管理进程重新读取并监听名单，发现只剩下客户端 B。
    show: clients
    do: "M: ls -w /members"
    until: M receives [b]
    labels:
      M: {en: knows one worker, zh: 已知一个工作进程}
  - title:
      en: A new worker registers, which notifies the manager in the same way.
      zh: 新的工作进程来注册，管理进程同样会收到通知。
    show: clients
    do: "C@1: create -e /members/c 10.0.0.3"
    until: [C receives Created, M receives NodeChildrenChanged /members]
    labels:
      C: {en: worker, zh: 工作进程}
      M: {en: notified, zh: 收到通知}
  - title:
      en: The manager reads the list again, so nobody has to edit it by hand.
      zh: 管理进程再读一次名单就行，完全不用人工维护。
    show: clients
    do: "M: ls -w /members"
    until: M receives [b, c]
    labels:
      M: {en: knows two workers, zh: 已知两个工作进程}
end: all serve
