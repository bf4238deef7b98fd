<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.nonos.mesh</groupId>
    <artifactId>sovereign-mesh</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>gateway-zones</artifactId>
  <name>Gateway: zones</name>

  <properties>
    <mesh.test.jit>${mesh.node.jit}</mesh.test.jit>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>gateway-services</artifactId>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>gateway-zones-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>mesh-archive</artifactId>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>mesh-simulation</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The roles of several nodes in virtual time, for the browser's and the simulator's tests. -->
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <phase>${mesh.test-jar.phase}</phase>
            <goals>
              <goal>test-jar</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
