<?xml version="1.0" encoding="UTF-8"?>
<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="https://jakarta.ee/xml/ns/jakartaee https://jakarta.ee/xml/ns/jakartaee/web-app_6_0.xsd"
    version="6.0">
  <display-name>Nakhoda</display-name>
  <!-- no other library is to be searched for annotations -->
  <absolute-ordering>
    <name>nakhoda_scheduler</name>
    <name>nakhoda_controllers</name>
  </absolute-ordering>
  <!-- no request has beans of its own: without this the application server opens and closes three scopes for each -->
  <context-param>
    <param-name>org.jboss.weld.context.mapping</param-name>
    <param-value>none</param-value>
  </context-param>
  <listener>
    <listener-class>org.nakhoda.apiserver.transport.servlet.MasterListener</listener-class>
  </listener>
  <servlet>
    <servlet-name>api</servlet-name>
    <servlet-class>org.nakhoda.apiserver.transport.servlet.ApiServlet</servlet-class>
    <!-- for the application server's own port, where that is open; the API's port is opened by the master itself -->
    <async-supported>true</async-supported>
  </servlet>
  <servlet-mapping>
    <servlet-name>api</servlet-name>
    <url-pattern>/*</url-pattern>
    <!-- named as well, or else the application server's own MicroProfile pages take these paths, even disabled -->
    <url-pattern>/metrics/*</url-pattern>
    <url-pattern>/openapi/*</url-pattern>
    <url-pattern>/health/*</url-pattern>
  </servlet-mapping>
</web-app>
