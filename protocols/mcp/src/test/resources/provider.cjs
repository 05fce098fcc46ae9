// Configures the OpenID provider of AgentLoginTest. Argument: its port.
// Any client may register. Ada is logged in at once, and grants only the scopes that were asked for.
const { generateKeyPairSync, randomUUID } = require('node:crypto');
const { pathToFileURL } = require('node:url');

const port = Number(process.argv[2]);
const scopes = ['vault.read', 'vault.write'];
const configuration = {
  jwks: { keys: [generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' })] },
  cookies: { keys: [randomUUID()] },
  scopes,
  findAccount: (_, id) => ({ accountId: id, claims: () => ({ sub: id }) }),
  features: {
    devInteractions: { enabled: false },
    registration: { enabled: true },
    resourceIndicators: {
      getResourceServerInfo: (_, audience) => ({ scope: scopes.join(' '), audience, accessTokenFormat: 'jwt' }),
    },
  },
};

import(pathToFileURL(require.resolve('oidc-provider'))).then(({ default: Provider }) => {
  const provider = new Provider(`http://127.0.0.1:${port}`, configuration);
  provider.use(async (context, next) => {
    if (!context.path.startsWith('/interaction/')) {
      await next();
      // The client must learn the scopes from the service.
      if (context.path.startsWith('/.well-known/')) delete context.body?.scopes_supported;
      return;
    }
    const { params } = await provider.interactionDetails(context.req, context.res);
    const grant = new provider.Grant({ accountId: 'ada', clientId: params.client_id });
    grant.addOIDCScope(params.scope);
    grant.addResourceScope(params.resource, params.scope);
    const result = { login: { accountId: 'ada' }, consent: { grantId: await grant.save() } };
    context.redirect(await provider.interactionResult(context.req, context.res, result));
  });
  provider.listen(port, '127.0.0.1');
});
