# yaml-language-server: $schema=lesson.schema.json
# Source: Recipes, "Out of the Box Applications"; Programmer's Guide, "Sequence Nodes -- Unique Naming".
title: {en: A name service, zh: 命名服务}
group: {en: Reference, zh: 参考}
about:
  en: How programs find each other by name, and how they generate unique IDs.
  zh: 程序如何通过名称找到彼此，以及如何生成唯一的 ID。
servers: 3
steps:
  - title: {en: A name for an address, zh: 用名称代替地址}
    text:
      en: >-
        Client A is a payment service, and it stores its address in /services/pay. Client B needs only that
        name to look up the address.
      zh: 客户端 A 是一个支付服务，它把自己的地址保存在 /services/pay 中。客户端 B 只需知道这个名称，就能查到地址。
    show: clients
    do: [start all, "A@1: create /services", "A: create /services/pay 10.0.0.1:80", "B@3: get /services/pay"]
    until: B receives 10.0.0.1:80
    labels:
      A: {en: payment service, zh: 支付服务}
      B: {en: looks up the service, zh: 查找服务}
    question:
      ask:
        en: Client C tries to create /services/pay on another server. What happens?
        zh: 客户端 C 在另一台服务器上也创建 /services/pay，会怎样？
      answers:
        - {en: The request fails, zh: 请求失败}
        - {en: It replaces the znode, zh: 取代原来的节点}
        - {en: Each server has its own znode, zh: 两台服务器各有一个节点}
      right: 1
      why:
        en: The leader puts all writes in one order, so a path can be created only once in the whole ensemble.
        zh: 所有写入都由 Leader 统一排序，所以同一个路径在整个集群中只能创建一次。
  - title: {en: The name is taken, zh: 名称已被占用}
    text:
      en: >-
        The request of client C fails, because /services/pay already exists. The first client to create a path
        owns the name, whichever server it uses.
      zh: /services/pay 已经存在，所以客户端 C 的请求失败了。无论连接哪台服务器，名称都归最先创建这个路径的客户端所有。
    show: clients
    do: "C@3: create /services/pay 10.0.0.9:80"
    until: C receives already exists
    labels:
      C: {en: rejected, zh: 被拒绝}
  - title: {en: The service moves, zh: 服务迁移}
    text:
      en: >-
        The service moves to another machine, and client A stores the new address. The name is unchanged, so
        client B finds the service without any change to its own configuration.
      zh: 服务迁移到另一台机器，客户端 A 写入新的地址。名称没有变，所以客户端 B 不必修改自己的配置，仍能找到这个服务。
    show: clients
    do: ["A: set /services/pay 10.0.0.2:80", "B: get /services/pay"]
    until: B receives 10.0.0.2:80
    labels:
      C: {en: connected, zh: 已连接}
  - title: {en: Unique IDs, zh: 唯一的 ID}
    text:
      en: >-
        Clients B and C each need a unique order number. Both create a sequential znode under /orders, and
        ZooKeeper gives each of them a different number.
      zh: 客户端 B 和客户端 C 各需要一个唯一的订单号。它们都在 /orders 下创建顺序节点，ZooKeeper 为它们分配了不同的序号。
    show: clients
    do: ["B: create /orders", "B: create -s /orders/id-", "C: create -s /orders/id-"]
    until: [B receives id-0000000000, C receives id-0000000001]
    labels:
      B: {en: has order 0, zh: 得到 0 号订单}
      C: {en: has order 1, zh: 得到 1 号订单}
end: all serve
