fetch(document.currentScript.dataset.description).then((response) => response.json()).then((spec) => {
  // The page offers the first type of a body. Text has an example to send; bytes need a file.
  for (const { put } of Object.values(spec.paths)) {
    if (put) {
      const { content } = put.requestBody;
      put.requestBody.content = { "text/plain": content["text/plain"], ...content };
    }
  }
  spec.servers = [{ url: new URL(".", location).pathname }];
  window.SwaggerUIBundle({ spec, dom_id: "#swagger-ui", validatorUrl: null });
});
