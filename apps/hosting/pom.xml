<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.nonos.mesh</groupId>
    <artifactId>sovereign-mesh</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>mesh-hosting</artifactId>
  <name>Application: hosting</name>

  <dependencies>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>gateway-services</artifactId>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>mesh-capsule</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>gateway-rest</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>mesh-sharing</artifactId>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>mesh-service-kit</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>mesh-sharing</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>mesh-simulation</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
