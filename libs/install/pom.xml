<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.nonos.mesh</groupId>
    <artifactId>sovereign-mesh</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>mesh-install</artifactId>
  <name>Mesh install</name>

  <dependencies>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>mesh-platform</artifactId>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>mesh-zone</artifactId>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>mesh-admin-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>mesh-archive</artifactId>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>mesh-rollout</artifactId>
    </dependency>
  </dependencies>
</project>
