title: Node maintenance for our team
description: An example of a course of your own, with one lab.
modules:
  maintenance: Maintenance
