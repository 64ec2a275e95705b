# The Italian phrases of the generated pictures and of the page of messages. Run `make generate` after a change.

# Pictures
your objects and their status: i tuoi oggetti e il loro stato
kubectl, Argo CD or Flux applies YAML: kubectl, Argo CD o Flux applica lo YAML
watches objects, writes the status: osserva gli oggetti, scrive lo stato
an object has changed: un oggetto è cambiato
'this operator: stateless webhooks': 'questo operatore: webhook senza stato'
calls sync or finalize: chiama sync o finalize
projects, networks, volumes, servers: progetti, reti, volumi, server
at most one write per call: al massimo una scrittura per chiamata
live reads,: letture dirette,
annotations,: annotazioni,
Events: eventi
you apply the object: applichi l'oggetto
its references are Active: i suoi riferimenti sono Active
the cloud accepts the request: il cloud accetta la richiesta
only if something is still missing: solo se manca ancora qualcosa
the resource is ready: la risorsa è pronta
you delete the object: elimini l'oggetto
the resource is gone: la risorsa non esiste più
error or timeout: errore o timeout
cause is gone: causa risolta
edit or drift: modifica o drift
done: fatto
also from other phases: anche da altre fasi
Deleting an object first deletes what its arrows lead to.: Prima di un oggetto viene eliminato ciò a cui puntano le sue frecce.
waits while a server uses it: attende se in uso da un server

# Messages
Waiting for references: Attesa dei riferimenti
The operator sends nothing until all referenced objects are Active.: L'operatore non invia nulla finché tutti gli oggetti referenziati non sono Active.
A referenced object does not exist: Un oggetto referenziato non esiste
A referenced object is not Active yet: Un oggetto referenziato non è ancora Active
A referenced object has failed: Un oggetto referenziato è in errore
A referenced object is being deleted: Un oggetto referenziato è in corso di eliminazione
The data volume of a new server does not exist: Il volume dati di un nuovo server non esiste
A new subnet of an Active server does not exist: Una nuova subnet di un server Active non esiste
Validation: Validazione
The operator sends nothing until the spec is corrected.: L'operatore non invia nulla finché la spec non viene corretta.
The name is invalid in the cloud: Il nome non è valido nel cloud
A tag is invalid in the cloud: Un tag non è valido nel cloud
An object is twice in a list: Un oggetto compare due volte in un elenco
A bootable volume has no image: Un volume avviabile non ha un'immagine
A volume with an image is not bootable: Un volume con un'immagine non è avviabile
A volume is billed by the month: Un volume ha la fatturazione mensile
The boot volume is not bootable: Il volume di avvio non è avviabile
The boot volume is also a data volume: Il volume di avvio è anche un volume dati
The CIDR is invalid: Il CIDR non è valido
The CIDR is public: Il CIDR è pubblico
The CIDR overlaps another subnet: Il CIDR si sovrappone a un'altra subnet
The protocol has no ports: Il protocollo non prevede porte
The port is invalid: La porta non è valida
The target is not a CIDR: Il target non è un CIDR
The target is not a security group of this VPC: Il target non è un gruppo di sicurezza di questa VPC
The target security group does not exist: Il gruppo di sicurezza indicato come target non esiste
The tenant differs from the Project's: Il tenant è diverso da quello del Project
The region differs from the VPC's: La regione è diversa da quella della VPC
The zone differs from the boot volume's: La zona è diversa da quella del volume di avvio
The Project differs from the VPC's: Il Project è diverso da quello della VPC
A reference has no name: Un riferimento è senza nome
Several errors at once: Più errori insieme
Tenants, references and credentials: Tenant, riferimenti e credenziali
What the settings, the Namespace and Vault allow.: Ciò che le impostazioni, il Namespace e Vault consentono.
The Namespace does not allow the tenant: Il Namespace non consente il tenant
The Namespace allows no tenant: Il Namespace non consente alcun tenant
The reference is not granted: Il riferimento non è autorizzato
The reference leads to another tenant: Il riferimento porta a un altro tenant
A Project has no tenant, with Vault: Un Project è senza tenant, con Vault
Vault has no secret for the tenant: Vault non ha un segreto per il tenant
Vault denies access to the secret: Vault nega l'accesso al segreto
Vault rejects the login: Vault rifiuta l'autenticazione
Vault does not respond: Vault non risponde
Creation: Creazione
From the first request until the resource is Active for the first time.: Dalla prima richiesta a quando la risorsa diventa Active per la prima volta.
The operator is about to create it: L'operatore sta per creare la risorsa
The cloud has just accepted the request: Il cloud ha appena accettato la richiesta
The cloud is creating it: Il cloud sta creando la risorsa
The cloud reports an unknown state: Il cloud segnala uno stato sconosciuto
The cloud reports a failure: Il cloud segnala un errore
The cloud has disabled it: Il cloud ha disabilitato la risorsa
The cloud rejects the request as invalid: Il cloud rifiuta la richiesta perché non valida
The cloud reports that a dependency is not ready: Il cloud segnala che una dipendenza non è pronta
The cloud does not find a dependency: Il cloud non trova una dipendenza
The cloud reports a conflict: Il cloud segnala un conflitto
The cloud refuses for an unknown reason: Il cloud rifiuta per un motivo sconosciuto
The account or its billing has a problem: C'è un problema con l'account o con la fatturazione
The API limits the request rate: L'API limita la frequenza delle richieste
The credentials lack the permission: Le credenziali non hanno il permesso necessario
The client secret is wrong: Il client secret è errato
The API is unreachable: L'API non è raggiungibile
A proxy responds instead of the API: Risponde un proxy al posto dell'API
The result of the request is unknown: L'esito della richiesta è sconosciuto
The response was lost: La risposta è andata persa
The list of resources is incomplete: L'elenco delle risorse è incompleto
A resource with this name exists: Esiste già una risorsa con questo nome
The resource with this name is being deleted: La risorsa con questo nome è in corso di eliminazione
Two resources have the object's tag: Due risorse hanno il tag dell'oggetto
The resource has another object's tag: La risorsa ha il tag di un altro oggetto
Another resource uses a dependency: Un'altra risorsa usa una dipendenza
Kubernetes refuses a request: Kubernetes rifiuta una richiesta
Adoption: Adozione
The object takes over an existing resource.: L'oggetto prende in carico una risorsa esistente.
The Namespace may not adopt: Il Namespace non può adottare risorse
The named resource belongs to another object: La risorsa indicata appartiene a un altro oggetto
The resource with this name belongs to another object: La risorsa con questo nome appartiene a un altro oggetto
The named resource has the tag of an unknown object: La risorsa indicata ha il tag di un oggetto sconosciuto
The resource with this name has the tag of an unknown object: La risorsa con questo nome ha il tag di un oggetto sconosciuto
The named resource does not exist: La risorsa indicata non esiste
Several resources have this name: Più risorse hanno questo nome
Only a copy of the object's resource is left: Resta solo una copia della risorsa dell'oggetto
The response to the create request was lost, and later the tags: Si è persa la risposta alla richiesta di creazione, e in seguito anche i tag
The object was restored from a backup: L'oggetto è stato ripristinato da un backup
The named resource is being deleted: La risorsa indicata è in corso di eliminazione
The annotation names another resource than the object's: L'annotazione indica una risorsa diversa da quella dell'oggetto
The adopted resource has an immutable difference: La risorsa adottata differisce in un campo immutabile
The resource differed when the Go operator's object was taken over: La risorsa era già diversa al passaggio dall'operatore Go
Changes: Modifiche
The spec was edited, or the resource was changed in the cloud.: È stata modificata la spec, oppure la risorsa nel cloud.
The cloud is applying a change: Il cloud sta applicando una modifica
The operator corrects drift: L'operatore corregge il drift
The new value breaks a rule: Il nuovo valore viola una regola
The cloud rejects the change as invalid: Il cloud rifiuta la modifica perché non valida
The resource is not ready for the change: La risorsa non è pronta per la modifica
The API has an internal error: L'API ha un errore interno
The API cannot change this field: L'API non può modificare questo campo
The key pair was replaced: La coppia di chiavi è stata sostituita
Another resource uses the volume to attach: Un'altra risorsa usa il volume da collegare
Active resources: Risorse attive
What can happen to a resource that was Active.: Che cosa può succedere a una risorsa che era Active.
Drift is only reported: Il drift viene solo segnalato
Drift, and the drift policy is invalid: C'è un drift e la relativa policy non è valida
Somebody attached a resource in the console: Qualcuno ha collegato una risorsa dalla console
Annotations have invalid values: Alcune annotazioni hanno valori non validi
The cloud shows it in another project: Il cloud mostra la risorsa in un altro progetto
The cloud resource is gone: La risorsa cloud non esiste più
The cloud resource is gone, and the operator creates a new one: La risorsa cloud non esiste più e l'operatore ne crea una nuova
Somebody else is deleting it in the cloud: Qualcun altro sta eliminando la risorsa nel cloud
The cloud reports that it is busy: Il cloud segnala che la risorsa è occupata
The API shows an empty tenant: L'API mostra un tenant vuoto
The credentials may not read: Le credenziali non hanno il permesso di lettura
Timeouts: Timeout
The phase takes longer than the timeout. The operator continues to check and to retry.: La fase dura più del timeout. L'operatore continua a controllare e a riprovare.
Creating: Creating
Provisioning: Provisioning
WaitingCondition: WaitingCondition
Updating: Updating
Suspended or only observed: Oggetti sospesi o solo osservati
An annotation tells the operator to change nothing.: Un'annotazione chiede all'operatore di non modificare nulla.
Suspended while Active: Sospeso mentre è Active
Another installation manages the object: L'oggetto è gestito da un'altra installazione
Suspended before its creation: Sospeso prima della creazione
Suspended, and the object is deleted: L'oggetto viene eliminato mentre è sospeso
'Observed: the operator would create it': 'In osservazione: l''operatore creerebbe la risorsa'
'Observed: the operator would adopt it by its name': 'In osservazione: l''operatore adotterebbe la risorsa in base al nome'
'Observed: the operator would change it': 'In osservazione: l''operatore modificherebbe la risorsa'
'Observed: the operator would delete it': 'In osservazione: l''operatore eliminerebbe la risorsa'
'Observed: the operator would delete its dependents first': 'In osservazione: l''operatore eliminerebbe prima gli oggetti dipendenti'
Deletion: Eliminazione
From `kubectl delete` until the object is gone.: Da `kubectl delete` alla scomparsa dell'oggetto.
Dependents are deleted first: Prima vengono eliminati gli oggetti dipendenti
Another object uses it: Un altro oggetto usa la risorsa
It has snapshots: La risorsa ha degli snapshot
It contains a resource without an object: Contiene una risorsa priva di oggetto
The cloud refuses the request: Il cloud rifiuta la richiesta
The cloud is deleting it: Il cloud sta eliminando la risorsa
The cloud could not delete it: Il cloud non è riuscito a eliminare la risorsa
An earlier create request may still succeed: Una precedente richiesta di creazione può ancora andare a buon fine
The API shows other projects, but not this one: L'API mostra altri progetti, ma non questo
Kubernetes refuses a list request: Kubernetes rifiuta di elencare gli oggetti
Deletion takes too long: L'eliminazione dura troppo
Blocked deletion: Eliminazione bloccata
The operator deletes nothing until a person decides.: L'operatore non elimina nulla finché non decide una persona.
The object is protected: L'oggetto è protetto
A dependent is protected: Un oggetto dipendente è protetto
A dependent has the policy orphan: Un oggetto dipendente ha la policy orphan
A dependent was adopted: Un oggetto dipendente è stato adottato
A server uses it that is not deleted with it: La risorsa è usata da un server che non viene eliminato insieme a essa
The spec drops a protected address: Un indirizzo protetto viene tolto dalla spec
