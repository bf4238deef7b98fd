<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.example</groupId>
  <artifactId>foreign</artifactId>
  <version>1</version>

  <repositories>
    <repository>
      <id>sovereign-mesh</id>
      <url>file://${packages}/maven</url>
    </repository>
  </repositories>

  <dependencies>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>mesh-admin-api</artifactId>
      <version>${mesh.version}</version>
    </dependency>
  </dependencies>
</project>
