package org.nonos.mesh.gateway.service.web.doctor;

/**
 * The answer to one question about this node.
 *
 * @param remedy what to do; empty where all is well
 */
record CheckJson(String topic, String sentence, String remedy) {}
